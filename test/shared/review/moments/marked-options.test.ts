import { describe, expect, test } from 'vitest'
import type { JudgedCard } from '#shared/analysis/decisions/decision.ts'
import { markOptions } from '#shared/review/moments/marked-options.ts'
import { integerField } from '#shared/sim/model/fields.ts'
import { NEEDLESS, wasteful } from '#shared/sim/model/mistake.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import type { DecisionOption, Situation } from '#shared/sim/model/view/play.ts'
import { partial } from '../../../helpers/partial.ts'
import { createTinyMission, requestOf, selfOf } from '../../analysis/tiny-mission.ts'

const ACCEPT = { kind: 'accept', request: 1 }
const REFUSE = { kind: 'refuse', request: 1 }
const optionOf = (id: string, choice: DecisionOption['choice']): DecisionOption => ({ id, label: id, choice })
const OPTIONS = [optionOf('accept', ACCEPT), optionOf('refuse', REFUSE), optionOf('poke', { kind: 'poke' })]

/** Marks the options of a card of a node that is ready, and returns the marks by id. */
function mark(
  options: DecisionOption[],
  action: PartialAction,
  mistake: Mistake | null,
  mission = createTinyMission(),
) {
  const request = requestOf(1)
  const situation = partial<Situation>({ key: 'request 1', revision: '', event: { on: 'request', request }, options })
  const card: JudgedCard = { self: selfOf({ requests: [request] }), situation, action, level: 'L2', atMs: 0 }
  const marked = markOptions(mission, { kind: 'move', mistake }, card)
  return Object.fromEntries(marked.map(({ id, pressed, right, isAllowed }) => [id, { pressed, right, isAllowed }]))
}

describe('markOptions', () => {
  test('marks the pressed option, the right one and the other allowed one', () => {
    expect(mark(OPTIONS, REFUSE, NEEDLESS)).toEqual({
      accept: { pressed: null, right: { detail: '' }, isAllowed: true },
      refuse: { pressed: { detail: '', mistake: NEEDLESS }, right: null, isAllowed: false },
      poke: { pressed: null, right: null, isAllowed: true },
    })
  })

  test('allows an option that the score counted as right', () => {
    expect(mark(OPTIONS, REFUSE, null)['refuse']).toMatchObject({ pressed: { mistake: null }, isAllowed: true })
  })

  test('never calls an option right that the score counted as wrong', () => {
    expect(mark(OPTIONS, ACCEPT, NEEDLESS)['accept']).toMatchObject({ right: null, isAllowed: false })
  })

  test('names the nested options, if only the choice among them was wrong', () => {
    const tune = (value: number) => optionOf(`To ${value}`, { kind: 'tune', value })
    const mistake = wasteful('zero', {})
    expect(mark([optionOf('tune', { options: [tune(0), tune(1)] })], { kind: 'tune', value: 0 }, mistake)).toEqual({
      tune: { pressed: { detail: 'To 0', mistake }, right: { detail: 'To 1' }, isAllowed: true },
    })
  })

  test('gives an entered duration in seconds, as its form did', () => {
    const mission = createTinyMission()
    Object.assign(mission.protocol.actions['tune']!, { fields: { value: integerField('', 'ms', 0, 9_000, 0) } })
    const { tune } = mark([optionOf('tune', { kind: 'tune' })], { kind: 'tune', value: 4_000 }, null, mission)
    expect(tune?.pressed?.detail).toMatch(/^4\ss$/)
  })

  test('finds the pressed option after a retransmission has replaced its message', () => {
    const { pong } = mark([optionOf('pong', { kind: 'pong', message: 2 })], { kind: 'pong', message: 1 }, null)
    expect(pong?.pressed).not.toBeNull()
  })
})
