# @summary A check that a site accepts: everywhere, or only for one `member` (a certname) or `table` (`schema.table`)
type Galera::Accepted_check = Struct[{
  code   => Galera::Acceptable_check,
  member => Optional[String[1]],
  table  => Optional[String[3]],
}]
