import { describe, expect, test } from 'vitest'
import { backlogOf, pendingTasks } from '#shared/analysis/decisions/pending-tasks.ts'
import { stateBeforeStep, dueTimers } from '#shared/analysis/decisions/events.ts'
import { judgeUnprompted, warningFor, hasWrongOption, judgeAction } from '#shared/analysis/decisions/judge-move.ts'
import { possibleMistakesOnCard } from '#shared/analysis/decisions/possible-mistakes.ts'
import {
  actionsOf,
  agreesWith,
  chooseCard,
  completeAction,
  isNoteAbout,
  isSameMove,
  situationsOf,
  waitActionFor,
} from '#shared/analysis/decisions/situations.ts'
import { NEEDLESS } from '#shared/sim/model/mistake.ts'
import type { Level } from '#shared/sim/model/types.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import { partial } from '../../helpers/partial.ts'
import { factOf } from './facts.ts'
import { createTinyMission, pingOf, requestOf, selfOf } from './tiny-mission.ts'

const mission = createTinyMission()

describe('situationsOf', () => {
  const self = selfOf({ inbox: [pingOf(1), pingOf(2)], requests: [requestOf(1, 10_001), requestOf(2, 9_999)] })
  const keysAt = (level: Level) => situationsOf(mission, level, self).map(({ key }) => key.trim())

  test('orders cards by deadline, and gives one without a deadline ten seconds', () => {
    expect(keysAt('L0')).toEqual(['request 2', 'pong message ping B', 'request 1'])
  })

  test('omits the steps that the help level automates', () => {
    expect([keysAt('L1'), keysAt('L3')]).toEqual([['request 2', 'request 1'], []])
  })

  test('asks about the latest duplicate of a message', () => {
    expect(situationsOf(mission, 'L0', self)[1]?.options).toMatchObject([{ choice: { message: 2 } }])
  })

  test('adds no routine card for an action that a decision card offers', () => {
    const routine = createTinyMission()
    routine.protocol.rules['accept']!.category = 'routine'
    expect(situationsOf(routine, 'L2', self)).toHaveLength(2)
  })
})

describe('chooseCard', () => {
  const cards = partial<Situation[]>([
    { key: 'a' },
    { key: 'b', group: 'g' },
    { key: 'c', group: 'g' },
    { key: 'u', unblocks: true },
  ])

  test.each([
    ['a card that unblocks the others first', 'b', '', 'u'],
    ['the same card until it is settled', 'c', 'u', 'c'],
    ['the rest of the group next', 'b', 'ub', 'c'],
    ['otherwise the first open card', 'c', 'ubc', 'a'],
    ['the same card if all are waited on', 'c', 'uabc', 'c'],
  ])('shows %s', (_title, current, waitedOn, next) => {
    expect(
      chooseCard(
        cards,
        cards.find(({ key }) => key === current)!,
        ({ key }) => waitedOn.includes(key),
      )?.key,
    ).toBe(next)
  })
})

describe("a button's action", () => {
  const offered = { kind: 'send', request: 1, message: 1, peer: 'B', value: 1 }

  test.each([{ kind: 'other' }, { request: 2 }, { message: 2 }, { peer: 'C' }])(
    'is another move than one with %o',
    change => {
      expect(isSameMove(offered, { ...offered, ...change })).toBe(false)
    },
  )

  test('is the same move as one with another value, but does not agree with it', () => {
    const other = { ...offered, value: 2 }
    expect([isSameMove(offered, other), agreesWith(offered, other), agreesWith({ kind: 'send' }, other)]).toEqual([
      true,
      false,
      true,
    ])
  })

  test('may be nested in other options', () => {
    expect(
      actionsOf([
        {
          id: '',
          label: '',
          choice: {
            options: [
              { id: '', label: '', choice: offered },
              { id: '', label: '', choice: 'wait' },
            ],
          },
        },
      ]),
    ).toEqual([offered])
  })

  test('is completed with the automatic fields that it lacks', () => {
    const filling = createTinyMission()
    Object.assign(filling.protocol.actions['poke']!, {
      fields: { durable: {} },
      autofill: () => ({ term: 1, value: 1 }),
    })
    expect(completeAction(filling, selfOf(), { kind: 'poke', value: 2 })).toEqual({
      kind: 'poke',
      durable: true,
      term: 1,
      value: 2,
    })
  })

  test('for Wait is about one revision of one card', () => {
    const card = { key: 'a', revision: '1' }
    expect(
      [card, { ...card, key: 'b' }, { ...card, revision: '2' }].map(other => isNoteAbout(waitActionFor(card), other)),
    ).toEqual([true, false, false])
  })
})

describe('pending work', () => {
  const fields = { inbox: [pingOf(1), pingOf(2), { ...pingOf(3, 'C'), handled: true }], requests: [requestOf(1)] }

  test('includes a timer from the moment at which it is due', () => {
    expect([null, 0, 1].map(timerMs => dueTimers(mission, selfOf({}, { timerMs })).length)).toEqual([0, 1, 0])
  })

  test('is counted by kind, with the first rule as the hint', () => {
    expect(backlogOf(mission, 'L0', selfOf(fields))).toEqual({ messages: 2, requests: 1, rule: 'pong' })
  })

  test('is no backlog if the student is right to wait', () => {
    expect(backlogOf(mission, 'L1', selfOf(fields, { isReady: false, timerMs: 0 }))).toEqual({
      messages: 0,
      requests: 0,
      rule: null,
    })
  })

  test('has one task for the duplicates of a message, and marks the mechanical ones', () => {
    expect(pendingTasks(mission, 'L0', selfOf(fields))).toMatchObject([
      { action: null },
      { action: { message: 2 }, isMechanical: true },
      { action: { request: 1 }, isMechanical: false },
    ])
  })

  test('before a step lacks the message or request that began it', () => {
    expect(stateBeforeStep(selfOf(fields), factOf('delivered')).inbox).toEqual(fields.inbox.slice(0, 2))
    expect(stateBeforeStep(selfOf(fields), factOf('requested', { local: 1 })).requests).toEqual([])
  })
})

describe('judging a press', () => {
  test('finds the card of a message that a retransmission has replaced', () => {
    const { situation } = judgeAction(mission, 'L0', selfOf({ inbox: [pingOf(1), pingOf(2, 'C'), pingOf(3, 'C')] }), {
      kind: 'pong',
      message: 2,
    })
    expect(situation?.event).toMatchObject({ message: { n: 3 } })
  })

  test('takes the most favourable of the cards that offer it', () => {
    const twice = createTinyMission()
    const self = selfOf({ requests: [requestOf(1)] })
    const card = situationsOf(mission, 'L2', self)[0]!
    twice.play.situations = () => [card, { ...card, key: 'favourable', event: { on: 'start', restarted: false } }]
    twice.protocol.judge = (_self, { on }) => (on === 'start' ? null : NEEDLESS)
    expect(judgeAction(twice, 'L2', self, { kind: 'accept', request: 1 })).toMatchObject({
      situation: { key: 'favourable' },
      mistake: null,
    })
  })

  test('without a card takes the most favourable of the latest events of its rule', () => {
    const either = createTinyMission()
    either.protocol.rules['retry']!.on = ['timer retry', 'message ping']
    either.protocol.judge = (_self, { on }) => (on === 'message' ? null : NEEDLESS)
    expect(judgeUnprompted(either, selfOf({ inbox: [pingOf(1), pingOf(2)] }), { kind: 'retry' })).toMatchObject({
      event: { message: { n: 2 } },
      mistake: null,
    })
  })

  test('warns only of a mistake that has a warning', () => {
    expect(
      ['accept', 'refuse', 'poke'].map(kind => warningFor(mission, selfOf({}, { isReady: false }), { kind })),
    ).toEqual(['Not ready.', null, null])
  })

  test.each([
    ['L0', false, ['zero']],
    ['L1', false, []],
    ['L0', true, []],
  ] as const)(
    'a value can be wrong only if the student enters it (%s) and the node would not refuse (%s)',
    (level, isRefused, codes) => {
      const typed = createTinyMission()
      Object.assign(typed.protocol.actions['tune']!, {
        autofill: () => ({ value: 5 }),
        refusal: () => (isRefused ? { code: 'no' } : null),
      })
      const card = partial<Situation>({ event: { on: 'start' }, options: [{ choice: { kind: 'tune' } }] })
      expect(possibleMistakesOnCard(typed, level, selfOf(), card).map(({ code }) => code)).toEqual(codes)
      expect(hasWrongOption(typed, level, selfOf(), card)).toBe(codes.length > 0)
    },
  )
})
