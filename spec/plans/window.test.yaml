# The time window by itself. The clock starts on a Monday at midnight.
plan: galera::queue_in_window
files: [../../plans/turns/window.plan]

tests:
  without a window a turn begins at once:
    - send: { wishes: a }
      expect: ["$turns == ['a']", window_fault() == undef]

  the start is included and the end is not:
    - set: { window: { hours: '01:00-04:00' } }
      send: { wishes: a }
      expect: window_text() == "daily 01:00-04:00 (time of the orchestrator's host)"
    - { at: 59m, expect: $turns.empty }
    - { at: 60m, expect: "$turns == ['a']" }
    - { at: 239m, expect: window_is_open() }
    - { at: 240m, expect: '!window_is_open()' }

  hours that cross midnight belong to the day on which they start:
    - set: { window: { hours: '22:00-02:00', days: [Monday, Sunday] } }
      expect: window_is_open()
    - { at: 2h, expect: '!window_is_open()' }
    - { at: 22h, expect: window_is_open() }
    - { at: 25h, expect: window_is_open() }
    - { at: 26h, expect: '!window_is_open()' }
    - { at: 47h, expect: '!window_is_open()' }
    - { at: 145h, expect: '!window_is_open()' }

  a list of periods, with a whole day, in another time zone:
    - set:
        window:
          - { hours: '00:00-24:00', days: [Tuesday], time_zone: Asia/Tokyo }
          - { hours: '10:00-11:00', time_zone: Asia/Tokyo }
      expect:
        - '!window_is_open()'
        - window_text() == 'Tuesday 00:00-24:00 and daily 10:00-11:00 (Asia/Tokyo)'
    - { at: 1h, expect: window_is_open() }
    - { at: 899m, expect: '!window_is_open()' }
    - { at: 15h, expect: window_is_open() }
    - { at: 2339m, expect: window_is_open() }
    - { at: 39h, expect: '!window_is_open()' }

  # Berlin's clocks go from 02:00 to 03:00 at 2161h.
  a window that daylight saving skips stays closed:
    - at: 2160h
    - { set: { window: { hours: '02:00-03:00', time_zone: Europe/Berlin } }, send: { wishes: a } }
    - { at: 2183h, expect: $turns.empty }
    - { at: 2184h, expect: "$turns == ['a']" }

  a window whose start is skipped opens when the clocks have gone forward:
    - at: 2160h
    - { set: { window: { hours: '02:30-03:30', time_zone: Europe/Berlin } }, expect: '!window_is_open()' }
    - { at: 2161h, expect: window_is_open() }

  a changed window counts at once, also several times in one minute:
    - &open { set: { window: { hours: '00:00-01:00' } }, expect: window_is_open() }
    - &closed { set: { window: { hours: '05:00-06:00' } }, expect: '!window_is_open()' }
    - *open
    - *closed
    - { set: { window: ~ }, expect: window_is_open() }

  a window that was open when it was removed does not count for the next one:
    - *open
    - set: { window: ~ }
    - set: { window: { hours: '05:00-06:00' } }
      send: { wishes: a }
      expect: $turns.empty

  an unknown time zone closes the window until it is corrected:
    - *open
    - set: { window: { hours: '00:00-01:00', time_zone: Europe/Berln } }
      send: { wishes: a }
      dead_letters: no time zone 'Europe/Berln'
      expect: [$turns.empty, window_fault().text =~ /never opens/]
    - set: { window: { hours: '00:00-01:00', time_zone: UTC } }
      expect: ["$turns == ['a']", window_fault() == undef]
