# @summary Where backups are kept: a folder, `s3://BUCKET/PREFIX`, or `sftp://USER@HOST:PORT/PATH` (`/~/` is the home)
type Galera::Repository = Variant[
  Pattern[
    /\A\/[\w.+@\/ -]*\z/,
    /\As3:\/\/[a-z0-9][a-z0-9.-]+(\/[\w.+@\/ -]*)?\z/,
    /\Asftp:\/\/[\w.@+-]+@([\w.-]+|\[[\h:.]+\])(:\d{1,5})?\/[\w.+@~\/ -]*\z/,
  ],
  Pattern[/\A\/[[:word:].+@\/ -]*\z/],
]
