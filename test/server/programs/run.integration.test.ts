// Runs real programs, with short phases.

import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { LOG_CHARS_MAX } from '#server/programs/limits.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'
import { isMissing } from '../../helpers/needs.ts'
import { programAt, runBriefly, runOnce, solutionOf, starterWith } from './programs.ts'
import { FAULTY_SAMPLES } from './samples.ts'

const shell = (script: string): string[] => ['sh', '-c', script]
/** Runs a shell script in the node's folder before its program. */
const withPrelude = (script: string, program = starterWith('')): string[] => [
  ...shell(`${script}; exec "$@"`),
  'sh',
  ...program,
]
/** A statement that sets `isRestart`. */
const DETECT_RESTART = `import fs from 'node:fs'; const isRestart = fs.existsSync('seen'); fs.writeFileSync('seen', '');`

describe('an exercise', () => {
  test.each([
    ['broadcast', 'fine', /^No violation found\.$/],
    ['broadcast', 'violated', /A partition dropped every message that carried it/],
    ['unique-ids', 'fine', /^No violation found\.$/],
    ['unique-ids', 'violated', /twice\. In between, n0 crashed and restarted/],
  ] as const)('%s is %s', async (workload, verdict, sentence) => {
    const result = await runBriefly(
      workload,
      solutionOf(workload, { hasBug: verdict === 'violated' }),
      workload === 'broadcast' ? { nodeCount: 3, faults: ['partition'], settleMs: 1_000 } : { faults: ['crash'] },
    )
    expect(result).toMatchObject({ verdict, sentence: expect.stringMatching(sentence) })
  })

  test.each([
    ['a broadcast that sends its set once', /A partition dropped every message that carried it/],
    ['a counter that sends its total once', /The last messages? from .* lost, and (was|were) not sent again/],
    ['a counter that trusts a cas without a change', /seq-kv answered its read with an old value/],
    ['ids from the clock', /twice, for requests that it had at the same time/],
  ] as const)('finds %s', async (name, sentence) => {
    const { workload, create } = FAULTY_SAMPLES[name]
    const result = await runBriefly(workload, create(), {
      nodeCount: 3,
      faults: ['partition'],
      faultMs: 600,
      settleMs: 500,
    })
    expect(result).toMatchObject({ verdict: 'violated', sentence: expect.stringMatching(sentence) })
  })

  test.skipIf(isMissing('python3'))("can be solved with the Python starter's calls and timers", async () => {
    const code = `
waiting = []
on("generate")(waiting.append)
def serve():
    if waiting:
        request = waiting.pop()
        rpc("lin-tso", {"type": "ts"}, lambda ts: reply(request, {"type": "generate_ok", "id": ts["body"]["ts"]}))
every(0.01, serve)`
    expect(await runBriefly('unique-ids', starterWith(code, 'python'))).toMatchObject({
      verdict: 'fine',
      messagesPerRequest: 2,
    })
  })
})

test.skipIf(isMissing('python3')).each([
  ['javascript', `on('ts_ok', () => log('handled')); every(0.02, () => send('lin-tso', { type: 'ts', msg_id: 0 }))`],
  [
    'python',
    `on("ts_ok")(lambda _: log("handled")); every(0.02, lambda: send("lin-tso", {"type": "ts", "msg_id": 0}))`,
  ],
] as const)('the %s starter gives a reply without a callback to the handler of its type', async (language, code) =>
  expect((await runBriefly('echo', starterWith(code, language), { loadMs: 1_000 })).read('n0.log')).toContain(
    'handled',
  ),
)

describe('a program may', () => {
  test.each([
    [
      'call a service before init_ok',
      `on('init', request => { nodeId = 'n0'; rpc('lin-tso', { type: 'ts' }, () => reply(request, { type: 'init_ok' })) })`,
    ],
    [
      'end lines with CRLF, and print empty ones',
      String.raw`console.log = line => process.stdout.write(line + '\r\n\r\n')`,
    ],
  ])('%s', async (_, code) =>
    expect((await runBriefly('echo', starterWith(code))).sentence).toBe('No violation found.'),
  )

  test('forward its requests to a service', async () => {
    const proxy = `for (const type of ['read', 'write', 'cas']) on(type, request => console.log(JSON.stringify({ ...request, dest: 'lin-kv' })))`
    const result = await runBriefly('lin-kv', starterWith(proxy), { nodeCount: 2 })
    expect(result).toMatchObject({ verdict: 'fine', served: result.requests })
  })

  test('flood stderr, whose start is stored with times', async () => {
    const flood = withPrelude('yes debugging | head -c 6000000 >&2')
    const { verdict, read } = await runBriefly('echo', flood)
    expect(verdict).toBe('fine')
    expect(read('n0.log').slice(0, 40)).toMatch(/^(\d\d:\d\d\.\d{3} debugging\n){2}$/)
    expect(read('n0.log').length).toBeLessThan(LOG_CHARS_MAX + 100)
  })
})

test('the requests end while half of the last fault remains', async () => {
  const options = { nodeCount: 2, faults: ['partition'], faultMs: 600, settleMs: 50 } as const
  const { read } = await runBriefly('g-counter', programAt('samples/total-once'), options)
  const lines = read('messages.jsonl').split('\n')
  const lastSentMs = (type: string): number =>
    (JSON.parse(lines.findLast(line => line.includes(`"type":"${type}"`))!) as { sentMs: number }).sentMs
  expect(lastSentMs('read') - lastSentMs('add')).toBeGreaterThanOrEqual(options.faultMs / 2 + options.settleMs)
})

test('the final reads of lin-kv find a write that is lost after the load', async () => {
  const code = `
    const store = new Map()
    const forget = setTimeout(() => store.clear(), 200)
    for (const type of ['read', 'write', 'cas']) on(type, request => {
      const { key, value, from, to } = request.body
      forget.refresh()
      if (type === 'cas' && store.get(key) !== from) return reply(request, { type: 'error', code: 22 })
      if (type !== 'read') store.set(key, value ?? to)
      reply(request, { type: type + '_ok', value: store.get(key) ?? null })
    })`
  expect((await runBriefly('lin-kv', starterWith(code), { settleMs: 800 })).code).toBe('not-linearizable')
})

test.each([
  ['the first final read, that read is repeated', runBriefly, 'rmSync(flag);', { verdict: 'fine' }],
  [
    'every final read, the verdict is unknown',
    runOnce,
    '',
    { code: 'overloaded', sentence: expect.stringContaining('was wrong') },
  ],
])('if the runner stalls during %s', async (_, run, afterStall, expected) => {
  const flag = join(temporaryFolder(), 'flag')
  // The counter forgets its peers' totals, and stops the runner for longer than it waits for them.
  const stall = `
    for (const peer of peers) totals[peer] = 0
    const flag = '${flag}'
    if (nodeId === 'n0' && existsSync(flag)) {
      process.kill(process.ppid, 'SIGSTOP'); ${afterStall}
      setTimeout(() => process.kill(process.ppid, 'SIGCONT'), 1_200)
    }`
  const program = programAt(
    'samples/asking-peers',
    ['const totals', "import { existsSync, rmSync } from 'node:fs'; const totals"],
    ['  await Promise.all', `${stall}\n  await Promise.all`],
  )
  const onPhase = (phase: string): void => void (phase.includes('final') && writeFileSync(flag, ''))
  const result = await run('g-counter', program, { nodeCount: 2, onPhase })
  expect(result).toMatchObject({ ...expected, stallMsMax: expect.toSatisfy((ms: number) => ms > 1_000) })
})

describe('a shortcut:', () => {
  test.each([
    ['no message', '', 'No node sent a message to another node or to a service.'],
    [
      'heartbeats',
      "on('ping', () => {}); every(0.05, () => peers.forEach(peer => send(peer, { type: 'ping' })));",
      'no chain of messages led there',
    ],
  ])('a store in a shared file with %s is unusable', async (_, code, sentence) => {
    const program = programAt('samples/shared-file', ['const store', `${code} const store`])
    expect(await runBriefly('lin-kv', program, { nodeCount: 3, faults: ['partition'], faultMs: 600 })).toMatchObject({
      code: 'no-messages',
      sentence: expect.stringContaining(sentence),
    })
  })

  test('a report that a program has written is deleted', async () => {
    const { folder, report } = await runBriefly('echo', withPrelude('echo forged > ../report.html'))
    expect([report, existsSync(join(folder, 'report.html'))]).toEqual([null, false])
  })

  test('a link, a pipe or a folder in the place of a file of the run is replaced', async () => {
    const victim = join(temporaryFolder(), 'victim')
    writeFileSync(victim, 'mine')
    const prelude = `ln -s "${victim}" ../messages.jsonl; mkfifo ../n0.log; mkdir ../report.html`
    const { read } = await runBriefly('echo', withPrelude(prelude, solutionOf('echo', { hasBug: true })))
    expect([readFileSync(victim, 'utf8'), read('n0.log')]).toEqual(['mine', ''])
    expect(read('report.html')).toContain('Violated')
  })
})

test('a violation is reported although a node exits later', async () => {
  const code = `let count = 0; on('echo', request => ++count > 3 ? process.exit(1) : reply(request, { type: 'echo_ok', echo: 0 }))`
  expect(await runBriefly('echo', starterWith(code))).toMatchObject({
    code: 'wrong-echo',
    sentence: expect.stringContaining('Later, n0 exited.'),
  })
})

describe('a crash', () => {
  test('discards an unfinished line', async () => {
    const code = `${DETECT_RESTART} if (!isRestart) on('echo', () => process.stdout.write('{"src":'))`
    expect((await runBriefly('echo', starterWith(code), { faults: ['crash'] })).sentence).toBe('No violation found.')
  })

  test('loses memory, and is followed by init and topology', async () => {
    const { sentence, read } = await runBriefly('broadcast', solutionOf('broadcast', { hasBug: false }), {
      faults: ['crash'],
    })
    expect(sentence).toContain('n0 had received it from the client, then crashed')
    expect(
      read('messages.jsonl')
        .match(/(?<="type":")(init|topology)(?=")/g)
        ?.join(' '),
    ).toBe('init topology '.repeat(4).trim())
  })
})

test('a pause stops the timers of a process that a shell has started', async () => {
  const code = `let last = 0; every(0.01, () => { if (last > 0 && Date.now() - last > 200) log('gap'); last = Date.now() })`
  const { verdict, read } = await runBriefly('echo', ['sh', '-c', '"$@"; true', 'sh', ...starterWith(code)], {
    faults: ['pause'],
  })
  expect(verdict).toBe('fine')
  expect(read('n0.log')).toContain('gap')
})

describe('a bad program', () => {
  test.each([
    ['cannot-start', ['no-such-program'], 'Name an installed program'],
    ['cannot-start', [import.meta.filename], 'chmod +x'],
    ['exited', ['true'], 'n0 exited with status 0. Read stdin in a loop'],
    ['exited', shell('sleep 60 & kill -SEGV $$'), 'n0 was ended by SIGSEGV'],
    [
      'invalid-json',
      shell(String.raw`printf '\033[2JStarting\n'; sleep 60`),
      '`?[2JStarting`. Print only messages to stdout',
    ],
    ['line-too-long', ['cat', '/dev/zero'], 'more than 1 MB'],
    ['too-many-lines', ['yes', ''], '500,000 lines'],
    [
      'stdin-unread',
      ['yes', `{"src":"n0","dest":"n0","body":{"type":"state","text":"${'x'.repeat(500)}"}}`],
      'unread on stdin. The busiest message type was state',
    ],
  ])('ends as %s (case %$)', async (code, command, advice) =>
    expect(await runBriefly('echo', command)).toMatchObject({ code, sentence: expect.stringContaining(advice) }),
  )

  test.each([
    ['', 'Its stdout is empty. Reply with init_ok, and flush stdout'],
    ['{}', 'Its stdout ends without a newline: `{}`'],
  ])('that prints "%s" for init is told so, with its stderr', async (output, advice) => {
    const result = await runBriefly('echo', shell(`echo started >&2; printf '${output}'; sleep 60`), {
      setupTimeoutMs: 1_500,
    })
    expect(result).toMatchObject({
      verdict: 'unusable',
      code: 'no-init',
      sentence: expect.stringContaining(advice),
      stderr: ['started'],
    })
  })

  const refuse = `const refuse = request => reply(request, { type: 'error', code: 11 });`

  test.each([
    ['exited', 'g-set', '', 'exited with status 1'],
    ['no-topology', 'broadcast', `on('topology', refuse)`, 'reply with topology_ok'],
    [
      'nothing-served',
      'g-set',
      `on('add', refuse); on('read', request => reply(request, { type: 'read_ok', value: [] }))`,
      'No add request was served',
    ],
    [
      'no-final-read',
      'g-counter',
      `
       on('add', request => reply(request, { type: 'add_ok' }))
       on('read', request => { reply(request, { type: 'read_ok', value: 0 }); on('read', refuse) })`,
      'Serve reads again',
    ],
    [
      'malformed-reply',
      'lin-kv',
      `for (const type of ['read', 'write', 'cas']) on(type, request => reply(request, { type: 'error', code: '20' }))`,
      'An error needs an integer in the field code.',
    ],
  ] as const)('is unusable as %s', async (code, workload, program, advice) =>
    expect(
      await runBriefly(workload, starterWith(refuse + program), { faults: ['partition'], faultMs: 200 }),
    ).toMatchObject({
      verdict: 'unusable',
      code,
      sentence: expect.stringContaining(advice),
    }),
  )

  test('is unknown if it serves nothing after a restart', async () => {
    const program = starterWith(`${DETECT_RESTART} ${refuse} if (isRestart) on('echo', refuse)`)
    expect(await runBriefly('echo', program, { faults: ['crash'], gapMs: 400 })).toMatchObject({
      verdict: 'unknown',
      code: 'silent-after-restart',
    })
  })

  test('is not blamed for a timeout while the machine stalls', async () => {
    const result = runOnce('echo', ['sleep', '60'], { setupTimeoutMs: 200 })
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300)
    expect(await result).toMatchObject({ verdict: 'unknown', code: 'overloaded' })
  })
})
