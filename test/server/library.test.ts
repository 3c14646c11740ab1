import { describe, expect, test } from 'vitest'
import { InputError, replayRecording, runMission, VERSION } from '#server/library.ts'
import type { RunOptions } from '#server/library.ts'
import { runCommandLine } from '#server/cli/command.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { parseRecording } from '../helpers/recordings.ts'
import manifest from '../../package.json' with { type: 'json' }

const output = async (...args: string[]): Promise<string> => [...((await runCommandLine(args))?.out ?? [])].join('')
const inputError = (message: RegExp) =>
  expect.objectContaining({ name: InputError.name, message: expect.stringMatching(message) })

describe('the version', () => {
  test('is that of package.json', () => expect(VERSION).toBe(manifest.version))

  test('is printed by --version', async () => expect(await output('--version')).toBe(`${VERSION}\n`))

  test('is in a recording, and a recording without it still replays', () => {
    const parsed = parseRecording(runMission({ mission: 'election', minutes: 1 }).recording)
    if (!parsed.ok) throw new Error(parsed.error)
    const { appVersion, ...header } = parsed.recording.header
    expect(appVersion).toBe(VERSION)
    expect(replayRecording(encodeRecording({ ...parsed.recording, header })).isVerified).toBe(true)
  })
})

describe('runMission', () => {
  test.each<RunOptions>([
    { mission: 'election' },
    { mission: 'election', seed: 7, rules: 'eager', chaos: 'random', minutes: 2, nodes: 3, level: 'L1' },
    { mission: 'replicated-log', position: 'figure-8', minutes: 1 },
  ])('agrees with `netsplit sim` for %j', async options => {
    const args = Object.entries(options).map(([name, value]) => `--${name}=${value}`)
    const { digest, result, incidents, violations, metrics } = runMission(options)
    expect(JSON.parse(await output('sim', '--json', ...args))).toMatchObject({
      digest,
      result,
      incidents,
      violations,
      metrics,
    })
  })

  test("records Raft's switches in the header, and plays them as `netsplit sim` does", async () => {
    const { digest, recording } = runMission({
      mission: 'replicated-log',
      minutes: 1,
      preVote: true,
      checkQuorum: true,
    })
    expect(recording).toContain('"chosen":{"preVote":1,"checkQuorum":1}')
    const json = await output(
      'sim',
      '--json',
      '--mission=replicated-log',
      '--minutes=1',
      '--pre-vote',
      '--check-quorum',
    )
    expect(JSON.parse(json)).toMatchObject({ digest, preVote: true, checkQuorum: true })
  })

  test('injects the faults of a plan', async () => {
    const chaos = JSON.parse(await output('plan', '--random', '7', '--minutes', '2')) as object
    const { facts } = runMission({ mission: 'election', minutes: 2, chaos })
    expect(facts.some(fact => fact.kind === 'fault-started')).toBe(true)
  })

  test.each([
    [{ mission: 'constructor' }, /^mission: .*"election"/],
    [{ mission: 'election', rules: 'wrong' }, /^rules: .*"eager"/],
    [{ mission: 'election', minutes: 61 }, /^minutes: .*60/],
    [{ mission: 'election', nodes: 99 }, /^nodes: /],
    [{ mission: 'election', position: 'nowhere' }, /^position: /],
    [{ mission: 'election', chaos: 'some' }, /^chaos: expected default, none, random or a fault plan/],
    [{ mission: 'election', chaos: { steps: [] } }, /^chaos: .*format/],
    [{ mission: 'election', preVote: true }, /^preVote: only replicated-log/],
    [{ mission: 'replicated-log', checkQuorum: 1 }, /^checkQuorum: .*boolean/],
    [{ mission: 'election', seeds: 3 }, /"seeds"/],
    [undefined, /^options: .*object/],
  ])('rejects %j', (options, message) => {
    expect(() => runMission(options as RunOptions)).toThrow(inputError(message))
  })
})

describe('replayRecording', () => {
  const { recording, ...report } = runMission({ mission: 'election', seed: 7, rules: 'eager' })

  test('reproduces the round', () => {
    expect(report).toMatchObject({ isVerified: true, damage: null })
    expect(replayRecording(recording)).toEqual(report)
  })

  test('neither scores nor blames in a recording of another version of the mission', () => {
    const parsed = parseRecording(recording)
    if (!parsed.ok) throw new Error(parsed.error)
    const { header, entries } = parsed.recording
    const older = replayRecording(encodeRecording({ header: { ...header, missionVersion: 0 }, entries }))
    expect(report.incidents.some(({ node }) => node !== null)).toBe(true)
    expect(older).toMatchObject({ result: null, violations: report.violations, isVerified: true })
    expect(new Set(older.incidents.map(({ node }) => node))).toEqual(new Set([null]))
  })

  test('reports damage, and does not call the round verified', () => {
    const damage = expect.stringContaining('damaged')
    expect(replayRecording(recording.slice(0, -20))).toMatchObject({ isVerified: false, damage })
  })

  test.each([
    ['other text', 'hello', /not a recording/],
    ['bytes', Buffer.from('hello'), /as a string/],
  ])('rejects %s', (_name, text, message) => {
    expect(() => replayRecording(text as string)).toThrow(inputError(message))
  })
})
