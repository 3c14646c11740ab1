// What every mission must provide to the student's screens.

import { afterAll, describe, expect, test } from 'vitest'
import { warningFor } from '#shared/analysis/decisions/judge-move.ts'
import { announcementKey } from '#client/model/announcement.ts'
import { pendingTasks } from '#shared/analysis/decisions/pending-tasks.ts'
import { actionsOf, completeAction, isSameMove, situationsOf } from '#shared/analysis/decisions/situations.ts'
import { COACH_LEVEL, createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import { missions } from '#shared/missions/index.ts'
import { mark, rect, text } from '#shared/sim/model/view/shapes.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { isAdversary } from '#shared/sim/model/secret-roles.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import type { MissionPlay, Situation } from '#shared/sim/model/view/play.ts'
import { fastSample, sampleSize, seedsUpTo } from '../../../sample-sizes.ts'
import { countWords, findBoardErrors, textsOf } from '../board-errors.ts'
import { PLAYER_NAMES, samplePlay } from '../play-samples.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { messageKey } from '#shared/analysis/decisions/events.ts'
import { isOptionAllowed } from '../../analysis/decisions.ts'
import { sampledMissions } from '../../../missions.ts'

const SIZES = [WIDE_BOARD, COMPACT_BOARD]
const SCREEN_WORDS_MAX = 60
/** The words that the page adds to every mission's: its name, the time, the drawers, the queue and the tally. */
const PAGE_WORDS = 11
/** What fits on the card at 1024x600 and on a phone, in characters. */
const LENGTH_MAX = { facts: 66, rule: 100, label: 24, note: 26 }

const unique = (errors: readonly string[]): string[] => [...new Set(errors)].slice(0, 10)

const cardTexts = ({ facts, rule, options }: Situation): string[] => [
  facts,
  rule,
  ...options.flatMap(({ label, note = '' }) => [label, note]),
]

function findCardErrors({ facts, rule, options }: Situation): string[] {
  const parts = [
    ['facts', facts],
    ['rule', rule.replaceAll('**', '')],
    ...options.flatMap(({ label, note = '' }) => [['label', label] as const, ['note', note] as const]),
  ] as const
  const ids = options.map(({ id }) => id)
  return [
    ...parts
      .filter(([name, value]) => value.length > LENGTH_MAX[name])
      .map(([name, value]) => `${name} too long: ${value}`),
    ...parts.filter(([, value]) => /undefined|null\b|NaN/.test(value)).map(([, value]) => `broken text: ${value}`),
    ...(options.length >= 1 && options.length <= 4 && new Set(ids).size === ids.length
      ? []
      : [`bad options: ${ids.join()}`]),
    ...(options.slice(0, -1).some(({ choice }) => choice === 'wait') ? [`waiting is not last: ${ids.join()}`] : []),
    ...(new Set(options.map(({ note }) => note === undefined)).size > 1
      ? [`only some have a note: ${ids.join()}`]
      : []),
  ]
}

const cases = Object.keys(sampledMissions).flatMap(id =>
  Object.entries({ English: missions[id]!, Spanish: spanishMissions[id]! }).map(
    ([language, mission]) => [id, language, mission, mission.play] as [string, string, Mission, MissionPlay],
  ),
)

describe.each(cases)('%s in %s', (_id, _language, mission, play) => {
  const { min, defaultCount, max } = mission.setup.nodes
  const setups = fastSample<[number, Level]>(
    [
      [defaultCount, 'L2'],
      [max, 'L2'],
      [min, 'L1'],
      [defaultCount, 'L0'],
    ],
    1,
  )
  const sample = () =>
    seedsUpTo(sampleSize({ test: 1, soak: 20 })).flatMap(seed =>
      setups.flatMap(([nodes, level]) => samplePlay(mission, seed, nodes, level).map(one => ({ ...one, level }))),
    )
  let cached: ReturnType<typeof sample> | undefined
  const samples = () => (cached ??= sample())
  // In the soak, the samples of all missions together would exhaust the heap.
  afterAll(() => {
    cached = undefined
  })
  const boardOf = ({ self, situations }: ReturnType<typeof sample>[number], size = WIDE_BOARD) =>
    play.board(self, { size, situation: situations[0] ?? null, explored: {}, names: PLAYER_NAMES })

  test('the board fits both sizes without overlapping text', () => {
    expect(unique(samples().flatMap(one => SIZES.flatMap(size => findBoardErrors(boardOf(one, size), size))))).toEqual(
      [],
    )
  })

  test('the screen has at most 60 words', () => {
    const screens = samples().map(one => [
      play.goal,
      ...textsOf(boardOf(one)),
      ...one.situations.slice(0, 1).flatMap(cardTexts),
    ])
    const crowded = screens.filter(texts => countWords(texts) + PAGE_WORDS > SCREEN_WORDS_MAX)
    expect(unique(crowded.map(texts => `${countWords(texts) + PAGE_WORDS} words: ${texts.join(' | ')}`))).toEqual([])
  })

  test('every card fits, and has a unique key', () => {
    expect(unique(samples().flatMap(({ situations }) => situations.flatMap(findCardErrors)))).toEqual([])
    expect(
      samples().filter(({ situations }) => new Set(situations.map(({ key }) => key)).size < situations.length),
    ).toEqual([])
  })

  test('the idle status fits the card', () => {
    const statuses = samples().flatMap(({ self }) => play.idleStatus?.(self) ?? [])
    const tooLong = statuses.filter(
      ({ facts, note }) => facts.length > LENGTH_MAX.facts || note.replaceAll('**', '').length > LENGTH_MAX.rule,
    )
    expect(unique(tooLong.map(({ facts, note }) => `${facts} ${note}`))).toEqual([])
  })

  test('no text of a card is announced again every second', () => {
    const ticking = samples().flatMap(({ self, level, situations: [first] }) => {
      const keysBySecond = [0, 1, 2, 3].map(seconds => {
        const later = { ...self, clockMs: self.clockMs + 1_000 * seconds }
        const card = first && situationsOf(mission, level, later).find(({ key }) => key === first.key)
        if (card === undefined) return Object.values({ ...play.idleStatus?.(later) }).map(line => announcementKey(line))
        const warnings = actionsOf(card.options).map(action =>
          warningFor(mission, later, completeAction(mission, later, action), card.event),
        )
        return [card.rule, ...[card.facts, ...warnings].map(line => announcementKey(line ?? '', card.revision))]
      })
      return keysBySecond[0]!.filter(
        (_, line) => new Set(keysBySecond.map(keys => keys[line])).size === keysBySecond.length,
      )
    })
    expect(unique(ticking)).toEqual([])
  })

  test('every slider states the value that its mark shows', () => {
    const errors = samples()
      .flatMap(one => boardOf(one).marks)
      .flatMap(({ handle, shapes }) => {
        if (handle?.kind !== 'slide') return []
        const drawn = shapes.flatMap(shape => (shape.kind === 'text' ? [shape.text] : [])).join(' ')
        // A quorum shows its value by its position, and states the nodes inside it.
        const isStated =
          /\d/.test(drawn) && /\d/.test(handle.valueText) ? drawn.includes(handle.valueText) : Boolean(handle.valueText)
        return isStated ? [] : [`${handle.label}: "${handle.valueText}" for "${drawn}"`]
      })
    expect(unique(errors)).toEqual([])
  })

  test('every card has a right option', () => {
    const hopeless = samples().flatMap(({ self, situations }) =>
      situations.filter(
        situation => !situation.options.some(option => isOptionAllowed(mission, self, situation, option)),
      ),
    )
    expect(unique(hopeless.map(({ facts }) => facts))).toEqual([])
  })

  test('a card offers everything that a correct node would do', () => {
    const missing = samples().flatMap(({ self, situations, level }) => {
      // A message that arrived more than once gets one card, for any one of its duplicates.
      const latest = new Map(self.inbox.map(message => [messageKey(mission, message), message]))
      const inbox = [...latest.values()]
      const offered = situations
        .flatMap(({ options }) => actionsOf(options))
        .map(action => {
          const message = self.inbox.find(({ n }) => n === action.message)
          return message === undefined ? action : { ...action, message: latest.get(messageKey(mission, message))!.n }
        })
      // Removing a duplicate can enable a rule that was waiting for it, which the real node would not run.
      const realKeys = pendingTasks(mission, level, self).map(({ key }) => key)
      return pendingTasks(mission, level, { ...self, inbox })
        .filter(({ key }) => realKeys.includes(key))
        .flatMap(({ action }) =>
          action === null || offered.some(other => isSameMove(other, action)) ? [] : [`${action.kind} at ${level}`],
        )
    })
    expect(unique(missing)).toEqual([])
  })

  test('the position of an option does not tell whether it is right', () => {
    const rightPositions = samples().flatMap(({ self, situations }) =>
      situations
        .filter(({ options }) => options.length > 1)
        .map(situation => situation.options.findIndex(option => isOptionAllowed(mission, self, situation, option))),
    )
    expect(rightPositions.filter(position => position === 0).length).toBeLessThan(0.9 * rightPositions.length)
  })

  test('the debrief of every option has three pictures that fit', () => {
    const explanations = samples().flatMap(one => one.explanations.map(({ explanation }) => explanation))
    const errors = explanations.flatMap(({ decision, consequence, saw, truth, advice }) => [
      ...[saw, truth, advice].flatMap(({ board }) => findBoardErrors(board, COMPACT_BOARD)),
      ...[decision, consequence, saw.caption, truth.caption, advice.caption]
        .filter(
          sentence => sentence.length > 130 || !/[.?](\*\*)?$/.test(sentence) || /undefined|null\b|NaN/.test(sentence),
        )
        .map(sentence => `not one or two short sentences: ${sentence}`),
    ])
    expect(explanations).not.toEqual([])
    expect(unique(errors)).toEqual([])
  })

  test('the illustrations fit both sizes', () => {
    const errorsAt = (size: typeof WIDE_BOARD) =>
      (play.illustrate?.(size, undefined) ?? []).flatMap(({ board }) => findBoardErrors(board, size))
    expect(SIZES.flatMap(errorsAt)).toEqual([])
  })

  test('the closing card has five terms and three exam questions', () => {
    const { terms, exams } = play.closing
    expect(terms).toHaveLength(5)
    expect(new Set(exams.map(({ question }) => question)).size).toBe(3)
    for (const { answers } of exams) expect([2, 3, 4]).toContain(new Set(answers).size)
  })

  describe.each(mission.lesson.roles === undefined ? [undefined] : Object.keys(mission.lesson.roles))(
    'the coach (%s)',
    role => {
      const lessons = play.coach(role).map(lesson => {
        const node = runScript(mission, createScriptedNode(mission, role), lesson.script)
        return { lesson, node, situation: situationsOf(mission, COACH_LEVEL, node.self)[0]! }
      })

      test('has three lessons, whose right options and detours are the allowed ones', () => {
        expect(lessons.filter(({ node }) => !isAdversary(mission, node.self))).toHaveLength(3)
        for (const { lesson, node, situation } of lessons) {
          const explained = situation.options.filter(option =>
            actionsOf([option]).every(({ kind }) => kind !== lesson.draftKind),
          )
          const allowed = explained.filter(option => isOptionAllowed(mission, node.self, situation, option))
          const detours = Object.keys(lesson.otherOptions).filter(id => lesson.otherOptions[id]?.isDetour)
          expect(allowed.map(({ id }) => id).toSorted()).toEqual([lesson.rightOption, ...detours].toSorted())
          // Only an adversary has no wrong option.
          expect(allowed.length === explained.length).toBe(isAdversary(mission, node.self))
          expect([lesson.rightOption, ...Object.keys(lesson.otherOptions)].toSorted()).toEqual(
            explained.map(({ id }) => id).toSorted(),
          )
        }
      })

      test('draws each risk, and shows an effect of the right option', () => {
        for (const { lesson, node, situation } of lessons) {
          const contextOf = (size = WIDE_BOARD) => ({ size, situation, explored: {}, names: {} })
          const wrongIds = Object.keys(lesson.otherOptions).filter(id => !lesson.otherOptions[id]?.isDetour)
          expect(
            wrongIds.flatMap(id =>
              SIZES.flatMap(size => findBoardErrors(lesson.drawRisk(node.self, contextOf(size), id), size)),
            ),
          ).toEqual([])
          const acts = actionsOf(situation.options.filter(({ id }) => id === lesson.rightOption)).slice(0, 1)
          const after = runScript(mission, node, [...acts.map(act => ({ act })), ...lesson.sequel])
          expect(play.board(after.self, { ...contextOf(), situation: null })).not.toEqual(
            play.board(node.self, contextOf()),
          )
        }
      })
    },
  )
})

test('finds a shape outside the board, small text and overlapping text', () => {
  const shapes = [
    rect([380, 0], 20, 10, {}),
    text([50, 20], 'one thing', { sizePx: 13 }),
    text([70, 25], 'another', { sizePx: 12 }),
  ]
  expect(findBoardErrors({ summary: 'A test.', marks: [mark('m', [0, 0], shapes)] }, COMPACT_BOARD)).toEqual([
    expect.stringMatching(/outside/),
    expect.stringMatching(/too small/),
    expect.stringMatching(/overlaps/),
  ])
})

test('counts words, but not numbers or node names', () => {
  expect(countWords(['B holds **v3**: x = 205 for 12 s.', 'Wait a moment'])).toBe(5)
})
