"""Runs OpenStack Swift with its S3 interface on 127.0.0.1:8080, until it is killed.

    python3 swift_server.py EMPTY_FOLDER

The key is test:backup, and its secret is testing. The bucket `backups` exists as soon as the port is open.
Only for tools/with-mariadb, which has a network of its own.
"""
import os
import sys
from array import array

import eventlet
import eventlet.wsgi
from swift.common import utils

utils.HASH_PATH_SUFFIX = b'test'  # instead of /etc/swift/swift.conf
utils.eventlet_monkey_patch()

from swift.account.server import AccountController
from swift.common.ring import RingData
from swift.common.swob import Request
from swift.common.wsgi import ConfigString, SwiftHttpProtocol, loadapp
from swift.container.server import ContainerController
from swift.obj.server import ObjectController

folder = sys.argv[1]
# tempauth needs the filter for memcached, but no such server.
FILTERS = ['catch_errors', 'memcache', 'listing_formats', 's3api', 'tempauth', 'slo']
PROXY = f"""
[DEFAULT]
swift_dir = {folder}
user_test_backup = testing .admin
account_autocreate = true
conn_timeout = 60
node_timeout = 60
[pipeline:main]
pipeline = {' '.join(FILTERS)} proxy-server
[app:proxy-server]
use = egg:swift#proxy
""" + ''.join(f'[filter:{name}]\nuse = egg:swift#{name}\n' for name in FILTERS)


def serve(listener, application):
    eventlet.wsgi.server(listener, application, protocol=SwiftHttpProtocol, log=utils.NullLogger())


os.mkdir(f'{folder}/disk')
for kind, controller in [('account', AccountController), ('container', ContainerController), ('object', ObjectController)]:
    listener = eventlet.listen(('127.0.0.1', 0))
    disk = {'id': 0, 'zone': 0, 'weight': 1, 'device': 'disk', 'ip': '127.0.0.1', 'port': listener.getsockname()[1]}
    RingData([array('H', [0, 0])], [disk], 31).save(f'{folder}/{kind}.ring.gz')
    settings = {'swift_dir': folder, 'devices': folder, 'mount_check': 'false', 'fallocate_reserve': '0',
                'conn_timeout': 60, 'node_timeout': 60, 'container_update_timeout': 60}
    eventlet.spawn(serve, listener, controller(settings))

proxy = loadapp(ConfigString(PROXY))
creation = Request.blank('/v1/AUTH_test/backups', {'swift.authorize_override': True}, method='PUT').get_response(proxy)
if not creation.is_success:
    sys.exit(f'cannot create the bucket: {creation.status}')
serve(eventlet.listen(('127.0.0.1', 8080)), proxy)
