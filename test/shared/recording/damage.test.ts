import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { recordInputs, recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { encodeLine, encodeRecording } from '#shared/recording/format.ts'
import type { RecordingEntry } from '#shared/recording/format.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import { missions } from '#shared/missions/index.ts'
import type { LatencyDistribution } from '#shared/sim/model/types.ts'
import { propertyRuns } from '../../helpers/sample-sizes.ts'
import { parseRecording, replay } from '../../helpers/recordings.ts'

const election = missions['election']
if (election === undefined) throw new Error('the mission election is gone')

const recording = recordHeadlessRound(election, {
  seed: 11,
  nodes: 5,
  durationMs: 600_000,
  rules: 'good',
  chaos: 'random',
})
const text = encodeRecording(recording)
const lines = text.trimEnd().split('\n')
const intact = replay(recording)

/** Encodes any content as a line with a valid checksum. */
const line = (content: unknown): string => encodeLine(content as RecordingEntry)
const withHeader = (change: object): string =>
  [line({ ...recording.header, ...change }), ...lines.slice(1)].join('\n') + '\n'
/** Returns the recording's text with the line at `index` replaced by `content`. */
const withEntry = (index: number, content: unknown): string =>
  [...lines.slice(0, index), line(content), ...lines.slice(index + 1)].join('\n') + '\n'

describe('a damaged recording replays up to the damage and reports it', () => {
  test('a flipped character in any line after the first', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: lines.length - 1 }), fc.nat(), (index, where) => {
        const old = lines[index] ?? ''
        const spot = where % old.length
        const changed = `${old.slice(0, spot)}${old[spot] === 'x' ? 'y' : 'x'}${old.slice(spot + 1)}`
        const parsed = parseRecording([...lines.slice(0, index), changed, ...lines.slice(index + 1)].join('\n') + '\n')
        if (!parsed.ok) throw new Error(parsed.error)
        expect(parsed.damage).toContain(`Line ${index + 1} is damaged`)
        expect(parsed.recording.entries).toEqual(recording.entries.slice(0, index - 1))
        const replayed = replay(parsed.recording, parsed.damage)
        expect(replayed.damage).toBe(parsed.damage)
        expect(replayed.digestOk).toBe(true)
        expect(replayed.facts).toEqual(intact.facts.slice(0, replayed.facts.length))
      }),
      propertyRuns({ test: 10, soak: 80 }),
    )
  })

  test('a file truncated anywhere after its header', async () => {
    const headerLength = (lines[0] ?? '').length
    await fc.assert(
      fc.property(fc.integer({ min: headerLength + 2, max: text.length - 2 }), length => {
        const parsed = parseRecording(text.slice(0, length))
        if (!parsed.ok) throw new Error(parsed.error)
        expect(parsed.damage !== null).toBe(text[length - 1] !== '\n')
        const replayed = replay(parsed.recording, parsed.damage)
        expect(replayed.facts).toEqual(intact.facts.slice(0, replayed.facts.length))
        expect(replayed.digestOk).toBe(true)
      }),
      // The explicit example cuts just before a line ending, so the line itself is complete.
      { ...propertyRuns({ test: 10, soak: 80 }), examples: [[text.indexOf('\n', headerLength + 1)]] },
    )
  })

  test('a replay runs up to the last digest even if the next input is lost', () => {
    const index = recording.entries.findLastIndex(entry => entry.t === 'digest')
    const last = recording.entries[index]
    if (last?.t !== 'digest') throw new Error('this round has no digest')
    const replayed = replay({ header: recording.header, entries: recording.entries.slice(0, index + 1) }, 'cut off')
    expect(replayed.facts.length).toBeGreaterThan(last.fact)
    expect(replayed.digestOk).toBe(true)
  })

  const input = (more: object): object => ({ t: 'input', input: { kind: 'halt', atMs: 600_000, ...more } })
  const last = lines.length - 1
  test.each([
    ['a seat out of range', input({ kind: 'seat', seat: 5, playedBy: 'bot' }), 'there is no seat 5'],
    [
      'a seat with an idea that the mission does not know',
      input({ kind: 'seat', seat: 1, playedBy: 'bot', belief: 'toString' }),
      'the misconceptions of election are eager',
    ],
    [
      'a seat that leaves what has no name',
      input({ kind: 'seat', seat: 1, playedBy: 'bot', leaves: [7] }),
      'input.leaves',
    ],
    [
      'a seat that leaves more than a round has',
      input({ kind: 'seat', seat: 1, playedBy: 'bot', leaves: Array.from({ length: 20_001 }, () => '') }),
      'input.leaves',
    ],
    ['an extension that adds no time', input({ kind: 'extend', toMs: 600_000 }), 'must extend the round'],
    ['a digest of an earlier fact', { t: 'digest', fact: 0, digest: '0'.repeat(16) }, 'its digests run backwards'],
    ['luck that is no seed', input({ kind: 'luck', seed: -1 }), 'input.seed'],
    ['a seat below zero', input({ kind: 'level', seat: -1, level: 'L0' }), 'input.seat'],
    [
      'an unknown fault',
      input({ kind: 'fault', id: 'x', type: 'earthquake', params: {}, durationMs: 1_000 }),
      'there is no fault "earthquake"',
    ],
    [
      'a fault named like a part of every object',
      input({ kind: 'fault', id: 'x', type: 'constructor', params: {}, durationMs: 1_000 }),
      'there is no fault "constructor"',
    ],
    ['time that runs backwards', input({ atMs: 1 }), 'its time runs backwards'],
    ['time that is no whole number', input({ atMs: 600_000.5 }), 'input.atMs'],
    ['time beyond a day', input({ atMs: 1e12 }), 'input.atMs'],
    ['an unknown field', input({ colour: 'red' }), 'colour'],
    ['an unknown kind of input', input({ kind: 'teleport' }), 'input.kind'],
    ['an unknown kind of entry', { t: 'fact', n: 1 }, 't'],
    [
      'deep parameters',
      input({ kind: 'fault', id: 'x', type: 'loss', params: { a: { b: { c: 1 } } }, durationMs: 1_000 }),
      'input.params',
    ],
    [
      'a prototype among parameters',
      input({
        kind: 'fault',
        id: 'x',
        type: 'loss',
        params: JSON.parse('{"share":5,"__proto__":{}}') as object,
        durationMs: 1_000,
      }),
      '__proto__',
    ],
    ['a plan without its steps', input({ kind: 'plan', id: 'p1', seed: null }), 'input.steps'],
    [
      'a plan with a step that is none',
      input({ kind: 'plan', id: 'p1', seed: null, steps: [{ do: 'explode', atMs: 1 }] }),
      'input.steps.0.do',
    ],
    ['a halt of a step that has no name', input({ step: 7 }), 'input.step'],
    ['a text as long as a book', input({ kind: 'bookmark', text: 'x'.repeat(100_000) }), 'input.text'],
    ['a list', [1, 2, 3], 'object'],
    ['nothing', null, 'object'],
  ])('%s', (_, content, expectedText) => {
    const parsed = parseRecording(withEntry(last, content))
    if (!parsed.ok) throw new Error(parsed.error)
    expect(parsed.damage).toContain(expectedText)
    expect(parsed.damage).toContain(`Line ${last + 1} is damaged`)
    expect(parsed.recording.entries).toHaveLength(last - 1)
  })

  test('a watermark below an earlier one is no damage', () => {
    const watermarks = [900, 500].map(toMs => line({ t: 'watermark', toMs }))
    expect(parseRecording([lines[0], ...watermarks, ''].join('\n'))).toMatchObject({ ok: true, damage: null })
  })

  test('an entry after the `closed` entry', () => {
    const parsed = parseRecording(`${text}${line(input({}))}\n`)
    expect(parsed.ok && parsed.damage).toContain('after the end')
  })

  test('an input that fails an assertion is reported as damage instead of throwing', () => {
    const entries: RecordingEntry[] = [
      { t: 'input', input: { kind: 'halt', atMs: 5_000 } },
      { t: 'input', input: { kind: 'halt', atMs: 1_000 } },
    ]
    const replayed = replay({ header: recording.header, entries })
    expect(replayed.damage).toContain('cannot be replayed beyond 5000 ms')
    expect(replayed.facts).toEqual(intact.facts.filter(fact => fact.atMs <= 5_000).slice(0, replayed.facts.length))
  })
})

describe('an invalid recording is rejected with a one-line error', () => {
  test.each([
    ['nothing at all', '', 'this is not a recording'],
    ['another file', 'PK\u0003\u0004 not a recording', 'this is not a recording'],
    ['a header without its checksum', `${JSON.stringify(recording.header)}\n`, 'this is not a recording'],
    ['another format', withHeader({ format: 'netsplit-recording/9' }), 'netsplit-recording/9'],
    ['an unknown mission', withHeader({ missionId: 'chess' }), 'no mission "chess"'],
    ['a mission named like a part of every object', withHeader({ missionId: '__proto__' }), 'no mission'],
    ['too many nodes', withHeader({ settings: { ...recording.header.settings, nodes: 9 } }), 'played by 3 to 7 nodes'],
    ['names of other nodes', withHeader({ nodes: ['V', 'W', 'X', 'Y', 'Z'] }), 'the nodes are V'],
    [
      'an unknown belief',
      withHeader({ settings: { ...recording.header.settings, beliefs: { 0: 'flat-earth' } } }),
      'flat-earth',
    ],
    [
      'an upside-down latency',
      withHeader({ settings: { ...recording.header.settings, latency: { shape: 'uniform', minMs: 9, maxMs: 1 } } }),
      'latency',
    ],
    [
      'a latency of an unknown tail',
      withHeader({
        settings: { ...recording.header.settings, latency: { shape: 'tail', of: 'cauchy', medianMs: 9, spreadMs: 1 } },
      }),
      'settings.latency.of',
    ],
    [
      'a latency beyond what may travel',
      withHeader({
        settings: {
          ...recording.header.settings,
          latency: { shape: 'tail', of: 'pareto', medianMs: 1e9, spreadMs: 1 },
        },
      }),
      'settings.latency.medianMs',
    ],
    ['another simulation version, whatever its fields', withHeader({ simVersion: 99, hello: 1 }), 'version 99'],
    ['an unknown field', withHeader({ hello: 1 }), 'hello'],
    ['a seed below zero', withHeader({ seed: -1 }), 'seed'],
  ])('%s', (_, invalidText, expectedText) => {
    const parsed = parseRecording(invalidText)
    expect(parsed.ok).toBe(false)
    expect(!parsed.ok && parsed.error).toContain(expectedText)
    expect(!parsed.ok && parsed.error.includes('\n')).toBe(false)
  })

  test('arbitrary bytes are rejected without throwing', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 300 }), bytes => {
        expect(parseRecording(bytes).ok).toBe(false)
      }),
      propertyRuns({ test: 100, soak: 800 }),
    )
  })

  test.each<LatencyDistribution>([
    { shape: 'constant', ms: 300 },
    { shape: 'uniform', minMs: 100, maxMs: 900 },
    { shape: 'log-normal', medianMs: 300, minMs: 50, maxMs: 2_000 },
    ...(['normal', 'exponential', 'log-normal', 'pareto'] as const).map(of => ({
      shape: 'tail' as const,
      of,
      medianMs: 300,
      spreadMs: 200,
    })),
  ])('a header with a valid latency distribution is accepted: %j', latency => {
    const round = recordInputs(election, 5, { ...recording.header.settings, latency, durationMs: 60_000 }, [
      { kind: 'end', atMs: 60_000 },
    ])
    const parsed = parseRecording(encodeRecording(round))
    expect(parsed).toEqual({ ok: true, mission: election, recording: round, damage: null })
    expect(replay(round)).toMatchObject({ digestOk: true, damage: null, closed: true })
  })

  test('any well-formed header is either rejected or replays without damage', async () => {
    const settings = fc.record({
      nodes: fc.integer({ min: 0, max: 10 }),
      durationMs: fc.integer({ min: 0, max: 40_000 }),
      syncMs: fc.integer({ min: -1, max: 99 }),
      level: fc.constantFrom('L0', 'L1', 'L2', 'L3', 'L4'),
      playedBy: fc.constantFrom('bot', 'student'),
    })
    const header = fc.tuple(fc.nat(), settings).map(([seed, { playedBy, ...item }]) => ({
      ...recording.header,
      seed,
      nodes: nodeIds(item.nodes),
      settings: {
        ...recording.header.settings,
        ...item,
        playedBy: Array.from({ length: item.nodes }, () => playedBy),
        clockOffsetsMs: Array.from({ length: item.nodes }, () => 0),
        beliefs: {},
      },
    }))
    let replayed = 0
    await fc.assert(
      fc.property(header, item => {
        const parsed = parseRecording(`${line(item)}\n${line({ t: 'watermark', toMs: 30_000 })}\n`)
        if (!parsed.ok) return
        replayed++
        expect(replay(parsed.recording).damage).toBeNull()
      }),
      propertyRuns({ test: 50, soak: 400 }),
    )
    expect(replayed).toBeGreaterThan(0)
  })
})
