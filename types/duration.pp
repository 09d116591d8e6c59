# @summary A number of minutes, hours, days, weeks or years of 366 days, such as `90m`, `36h`, `30d`, `4w` or `1y`
#
# No manifest uses this type. It was public in 0.8.0, so it stays until 0.9.0 is released.
#
# @api private
type Galera::Duration = Variant[Pattern[/\A[1-9]\d{0,5}[mhd]\z/], Pattern[/\A[1-9]\d{0,2}[wy]\z/]]
