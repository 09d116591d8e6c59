# frozen_string_literal: true

require_relative '../../tools/lib/releases'
require_relative 'comparison'
require_relative 'compiler'
require_relative 'mark'

# Two manifests stand for what two versions of the module make of the same values.
RSpec.describe Sites::Comparison do
  compiler = nil
  before(:context) { compiler = Sites::Compiler.new(Releases::PROJECT) }
  after(:context) { compiler.close }

  marks = [Sites::Mark.new('a::word', 'w10001x', 10_001), Sites::Mark.new('a::port', 4321, 4321),
           Sites::Mark.new('a::force', true, nil)]

  define_method(:summaries) do |*manifests|
    old, new = manifests.map do |manifest|
      compiler.start({ 'manifests/site.pp' => manifest }, [{ name: 'db.example.com', facts: {}, extensions: {} }])
      compiler.results.first
    end
    raise old[:error] if old[:error]

    described_class.new(marks, old, new).findings.map(&:summary)
  end

  def self.file(content, path = '/a')
    "file { '#{path}': content => #{content} }\n"
  end

  word = "'w10001x'"
  changed = 'changed: a::word in File[/a] content'
  vanished = 'vanished: a::word in File[/a] content'
  exposed = 'exposed: a::word in File[/a] content'

  {
    'a new refusal' => [file(word), "fail('w10001x is too short')", 'refused: * is too short'],
    'a changed value' => [file(word), file("'other'"), changed],
    'a value with an addition' => [file(word), file("'w10001x/'"), changed],
    'a changed secret' => [file("Sensitive(#{word})"), file("Sensitive('other')"), changed],
    'a changed argument of a Deferred' => [file("Deferred('strip', [#{word}])"), file("Deferred('strip', ['x'])"),
                                           changed],
    'a value in the place of another' => [file('"in=w10001x\nout=\n"'), file('"in=\nout=w10001x\n"'), "#{changed}.in"],
    'a changed number in JSON' => [file(%('{"port": 4321}')), file(%('{"port": 43210}')),
                                   'changed: a::port in File[/a] content.port'],
    'a changed Boolean' => ["file { '/a': force => true }", "file { '/a': force => false }",
                            'changed: a::force in File[/a] force'],
    'a vanished parameter' => [file(word), file('undef'), vanished],
    'a vanished line' => [file('"in=w10001x\nout=\n"'), file('"out=\nmore=\n"'), "#{vanished}.in"],
    'a vanished resource' => [file(word), '', vanished],
    'a value that only one of two resources keeps' => [file(word) + file(word, '/b'), file('undef') + file(word, '/b'),
                                                       vanished],
    'a value that only a class still has' => [file(word), "class c ($w = #{word}) {} include c", vanished],
    'a secret that became plain' => [file("Sensitive(#{word})"), file(word), exposed],
    'a secret that a class now has as plain text' => [file("Sensitive(#{word})"),
                                                      "class c ($w = #{word}) { #{file('Sensitive($w)')} } include c",
                                                      'exposed: a::word in Class[C] w']
  }.each do |fault, (old, new, summary)|
    it("finds #{fault}") { expect(summaries(old, new)).to eq([summary]) }
  end

  {
    'a value that became Sensitive' => [file(word), file("Sensitive(#{word})")],
    'a renamed file' => [file(word), file(word, '/b')],
    'new lines, and new text around a value' => [file('"in=w10001x\nout=\n"'), file('"out=\nnew=\nin = w10001x\n"')],
    'one resource fewer in a folder' => ["file { ['/w10001x/a', '/w10001x/b']: }", "file { '/w10001x/a': }"],
    'a changed value that the site did not set' => [file("'one'"), file("'other'")]
  }.each do |change, (old, new)|
    it("accepts #{change}") { expect(summaries(old, new)).to be_empty }
  end
end
