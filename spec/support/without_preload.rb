# frozen_string_literal: true

# tools/test-extension-under loads this into each Ruby, so that the programs that Puppet starts do not get the runtime
# of a sanitizer. With it, dash crashes under ThreadSanitizer, and ps hangs.
ENV.delete('LD_PRELOAD')
