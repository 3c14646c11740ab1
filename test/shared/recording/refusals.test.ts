import { expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { headlessRoundSettings, recordInputs } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import { toGlobalMessageId } from '#shared/sim/engine/inbox.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { Field } from '#shared/sim/model/fields.ts'
import type { Input, RecordedAction } from '#shared/sim/model/inputs.ts'
import type { ActionSpec, Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Json, Settings, MissionTypes } from '#shared/sim/model/types.ts'
import { spanishMissions } from '../missions/spanish-missions.ts'
import { describeEachMission } from '../../helpers/missions.ts'
import { replay } from '../../helpers/recordings.ts'

/** Tests refused actions in recordings. A student may play in one language and the class replay in another. */

const UNTIL_MS = 60_000
const SEED = 3
const settingsOf = (mission: Mission): Settings =>
  headlessRoundSettings(mission, { seed: SEED, nodes: 5, durationMs: UNTIL_MS, rules: 'good', chaos: 'none' })

/** Simulates a student who tries every action every few seconds, on the latest message or request. */
function playRecklessly(mission: Mission): { inputs: Input[]; refused: FactOf<'refused'>[] } {
  const refused: FactOf<'refused'>[] = []
  const inputs: Input[] = []
  const sink = (fact: { kind: string }): void => {
    if (fact.kind === 'refused') refused.push(fact as FactOf<'refused'>)
  }
  const sim = startSimulation({ mission, faults, sink }, SEED, settingsOf(mission))
  const submit = (input: Input): void => {
    inputs.push(input)
    sim.submit(input)
  }
  submit({ kind: 'seat', atMs: 0, seat: 1, playedBy: 'student' })
  const actions = Object.entries<ActionSpec<MissionTypes, MissionTypes['action']>>(mission.protocol.actions)
  // Start in reverse order, so that the node asks for votes before it is a candidate and is refused.
  press(500, actions.toReversed())
  for (let atMs = 1_000; atMs < UNTIL_MS; atMs += 3_000) press(atMs, actions)
  submit({ kind: 'end', atMs: UNTIL_MS })
  return { inputs, refused }

  function press(atMs: number, pressed: typeof actions): void {
    sim.runUntil(atMs)
    const node = sim.world.nodes[1]!
    const last = node.self.inbox.at(-1)
    const valueOf = (field: Field): Json | undefined => {
      switch (field.type) {
        case 'message':
          return last === undefined ? undefined : toGlobalMessageId(node, last.n)
        case 'request':
          return Object.values(node.requestIds).at(-1)
        case 'peer':
          return node.self.peers[0]
        case 'integer':
          return field.max
        case 'choice':
          return field.options[0]
        case 'stamp':
        case 'durable':
          return undefined
      }
    }
    for (const [kind, spec] of pressed) {
      const values = Object.entries(spec.fields).flatMap(([name, field]) => {
        const value = valueOf(field)
        return value === undefined ? [] : [[name, value] as const]
      })
      submit({ kind: 'act', atMs, seat: 1, action: { ...Object.fromEntries(values), kind } as RecordedAction })
    }
    submit({ kind: 'fault', atMs, id: `f${atMs}`, type: 'ring', params: { of: 'three' }, durationMs: 1_000 })
  }
}

/** Returns the recording of these inputs under this mission. */
const recorded = (mission: Mission, inputs: readonly Input[]) =>
  recordInputs(mission, SEED, settingsOf(mission), inputs)

describeEachMission(english => {
  test('refused actions give the same recording and digest in Spanish and in English', () => {
    const spanish = spanishMissions[english.id] as Mission
    const { inputs, refused } = playRecklessly(spanish)
    const codes = new Set(refused.flatMap(({ reason }) => (typeof reason === 'string' ? [reason] : [reason.code])))
    expect(codes.size).toBeGreaterThan(0)
    expect(Object.keys(english.protocol.refusals).filter(code => codes.has(code)).length > 0).toBe(
      Object.keys(english.protocol.refusals).length > 0,
    )
    const spanishRecording = recorded(spanish, inputs)
    expect(replay(spanishRecording)).toMatchObject({ digestOk: true, divergedAtFact: null, closed: true })
    expect(recorded(english, inputs)).toEqual(spanishRecording)
  })
})

test('rewording a refusal changes no digest, unless the refusal value contains the text', () => {
  const mission = missions['election'] as Mission
  const { inputs } = playRecklessly(mission)
  const before = recorded(mission, inputs)
  const withRefusalText = (text: string): Mission => ({
    ...mission,
    protocol: { ...mission.protocol, refusals: { 'not-candidate': () => text } },
  })
  expect(recorded(withRefusalText('Start an election first.'), inputs)).toEqual(before)
  const withTextInRefusal = (text: string): Mission => {
    const { actions } = mission.protocol as {
      actions: { readonly [kind: string]: ActionSpec<MissionTypes, MissionTypes['action']> }
    }
    const again = { ...actions['resend-request-vote']!, refusal: () => ({ code: 'not-candidate', text }) }
    return { ...mission, protocol: { ...mission.protocol, actions: { ...actions, 'resend-request-vote': again } } }
  }
  expect(recorded(withTextInRefusal('Start an election first.'), inputs)).not.toEqual(
    recorded(withTextInRefusal('You are not a candidate.'), inputs),
  )
})
