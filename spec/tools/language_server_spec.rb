# frozen_string_literal: true

require 'fileutils'
require 'json'
require 'open3'
require 'tmpdir'

# `planctl language-server`, driven by the client side that editors use (tools/fetch-node-packages).
RSpec.describe 'planctl language-server' do
  root = File.expand_path('../..', __dir__)
  planctl = File.join(ENV.fetch('PLAN_PROGRAMS', "#{root}/build/release/bin"), 'planctl')
  packages = "#{root}/build/deps/node/node_modules"

  before do
    skip 'planctl is not built: tools/build-release' unless File.executable?(planctl)
    skip 'the client is not there: tools/fetch-node-packages' unless File.directory?(packages)
    files.each do |path, text|
      FileUtils.mkdir_p(File.dirname("#{modules}/#{path}"))
      File.write("#{modules}/#{path}", text)
    end
  end

  after { FileUtils.rm_rf(modules) }

  let(:modules) { File.realpath(Dir.mktmpdir) }
  let(:files) do
    { 'shop/plans/init.plan' => "plan shop {\n  public input Shop::Coin coins\n}\n",
      'shop/plans/till.plan' => "plan shop::till inherits shop {\n  action count {\n    $coin <- coins\n    " \
                                "$coin -> drain\n  }\n}\n",
      'shop/types/coin.pp' => "type Shop::Coin = Integer[1, 50]\n",
      'shop/metadata.json' => '{"name": "acme-shop"}',
      'shop-copy/metadata.json' => '{"name": "acme-shop"}',
      'shop-copy/plans/init.plan' => "plan shop {\n  public input String coins\n}\n",
      'bank/plans/init.plan' => "plan bank {\n  public Shop $shop\n  action pay { 7 -> $shop.coins }\n}\n" }
  end
  let(:till) { uri('shop/plans/till.plan') }

  def uri(path)
    "file://#{modules}/#{path}"
  end

  # What the steps gave, and how the server ended.
  define_method(:drive) do |*steps|
    all = [['request', 'initialize', { processId: nil, rootUri: nil, capabilities: {} }], ['notify', 'initialized', {}],
           *steps, %w[request shutdown], %w[notify exit]]
    said, status = Open3.capture2({ 'NODE_PATH' => packages }, 'node', "#{root}/spec/support/language_client.js",
                                  planctl, 'language-server', stdin_data: JSON.generate(all))
    expect(status).to be_success
    answer = JSON.parse(said)
    expect(answer['exit']).to eq 0
    answer['results'][1..-2]
  end

  def open_till(text = files['shop/plans/till.plan'])
    [['notify', 'textDocument/didOpen', { textDocument: { uri: till, languageId: 'plan', version: 1, text: text } }],
     ['await', 'textDocument/publishDiagnostics']]
  end

  def ask(method, line, character, **more)
    ['request', "textDocument/#{method}",
     { textDocument: { uri: till }, position: { line: line, character: character }, **more }]
  end

  def range(line, first, last)
    { 'start' => { 'line' => line, 'character' => first }, 'end' => { 'line' => line, 'character' => last } }
  end

  it 'tells mistakes while somebody writes' do
    change = { textDocument: { uri: till, version: 2 }, contentChanges: [{ range: range(3, 5, 9), text: 'coins' }] }
    before, after = drive(*open_till, ['notify', 'textDocument/didChange', change],
                          ['await', 'textDocument/publishDiagnostics'])
    expect(before).to eq('uri' => till, 'version' => 1, 'diagnostics' => [])
    expect(after['diagnostics'].map { |one| one.values_at('code', 'range') }).to include(['P0201', range(3, 4, 10)])
  end

  it 'knows the files of the module and of those beside it, but for copies of it' do
    _, hover, definition, references = drive(*open_till, ask('hover', 2, 14), ask('definition', 2, 14),
                                             ask('references', 2, 14, context: { includeDeclaration: false }))
    expect(hover['contents']['value']).to start_with('public input Shop::Coin coins')
    expect(definition).to eq('uri' => uri('shop/plans/init.plan'), 'range' => range(1, 26, 31))
    expect(references).to contain_exactly({ 'uri' => till, 'range' => range(2, 13, 18) },
                                          { 'uri' => uri('bank/plans/init.plan'), 'range' => range(2, 26, 31) })
  end

  it 'completes and renames, and writes no file' do
    _, completion, edit, refusal = drive(*open_till, ask('completion', 3, 14), ask('rename', 2, 14, newName: 'money'),
                                         ask('rename', 3, 14, newName: 'money'))
    expect(completion['items'].map { |item| item['label'] }).to include('coins', 'drain', 'state')
    expect(edit['changes'].keys).to contain_exactly(till, uri('shop/plans/init.plan'), uri('bank/plans/init.plan'))
    expect(refusal).to eq('error' => "'drain' is built in", 'code' => -32_803)
    expect(files).to(be_all { |path, text| File.read("#{modules}/#{path}") == text })
  end

  it 'ends with a message when it cannot read on' do
    said, status = Open3.capture2e(planctl, 'language-server', stdin_data: "Content-Length: 9\r\n\r\n{}")
    expect(said).to start_with('planctl: the input ends within a message')
    expect(status.exitstatus).to eq 3
  end
end
