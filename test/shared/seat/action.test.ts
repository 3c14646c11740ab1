import { describe, expect, test } from 'vitest'
import { parseAction } from '#shared/seat/action.ts'
import type { SentAction } from '#shared/seat/action.ts'
import { integerField } from '#shared/sim/model/fields.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { createHarness, probe, withOverrides } from '../sim/probe.ts'

const base = probe as unknown as Mission
const count = {
  fields: { value: integerField('Value', '', 0, 99, 1) },
  label: () => '',
  isOffered: () => true,
  autofill: () => ({ value: 7 }),
  perform: () => {},
}
const mission = withOverrides(base, { protocol: { actions: { ...base.protocol.actions, count } } })

/** Parses an action in a cluster in which A has one message and one request, and C has crashed. */
function parse(seat: number, sent: SentAction) {
  const { sim, act, fault } = createHarness({
    level: 'L1',
    hasClients: true,
    mission: { workload: { homeSeat: () => 0 } },
  })
  act(1_000, 1, { kind: 'say', to: 'A', text: 'x' })
  fault(2_000, 'c', 'crash', { nodes: ['C'] }, 1_000)
  return parseAction({ mission, sim }, seat, sent)
}

describe('parseAction', () => {
  test.each([
    ['a message by its global id', { kind: 'answer', message: 1 }, { message: 'B>A note x #1' }],
    ['a request by its global id', { kind: 'serve', request: 1 }, { request: 'c0/1' }],
    ['no value that the node will fill in', { kind: 'count' }, {}],
    ['a value that the student entered instead', { kind: 'count', value: 3 }, { value: 3 }],
  ])('records %s', (_, sent, fields) => {
    expect(parse(0, sent)).toEqual({ ok: true, action: { kind: sent.kind, ...fields } })
  })

  test.each([
    ['at a crashed node', 2, { kind: 'mark' }, 'crashed'],
    ['at a seat that does not exist', 3, { kind: 'mark' }, 'unknown-action'],
    ['on the request of another node', 1, { kind: 'serve', request: 1 }, 'request-gone'],
    ['that names a message by its global id', 0, { kind: 'answer', message: 'B>A note x #1' }, 'message-gone'],
  ])('refuses an action %s', (_, seat, sent, code) => {
    expect(parse(seat, sent)).toEqual({ ok: false, refusal: { code } })
  })
})
