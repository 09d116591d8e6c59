# @summary The code of any problem or notice (docs/checks.md)
#
# @api private
type Galera::Check = Variant[Galera::Acceptable_check, Galera::Required_check]
