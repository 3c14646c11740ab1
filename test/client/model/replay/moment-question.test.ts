import { beforeAll, describe, expect, test } from 'vitest'
import { momentAt } from '#client/model/replay/moment.ts'
import type { ShownMoment } from '#client/model/replay/moment.ts'
import { questionOfMoment, withBoardSummary } from '#client/model/replay/moment-question.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import type { ReplayRound } from '#client/model/replay/replay.ts'
import { ReplayLists } from '#client/model/replay/rows.ts'
import { appendQuestion, newLesson } from '#shared/lesson/plans/own-lesson.ts'
import { parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { missions } from '#shared/missions/index.ts'
import { replay } from '#shared/recording/replay.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { OPTIONS_MAX, QUESTION_LENGTH_MAX } from '#shared/wire/question.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { answerCarelessly, playDecisionCards } from '../../../shared/missions/card-students.ts'

describe('the question of a moment', () => {
  const mission = missions['quorum-store']!
  let round: ReplayRound
  let lists: ReplayLists
  let mistake: ShownMoment

  beforeAll(() => {
    const recording = playDecisionCards(mission, {
      seed: 3,
      stage: 'guided',
      strategy: answerCarelessly(50),
      untilMs: 45_000,
    })
    round = runToCompletion(buildReplayRound(replay(mission, recording)))
    const seats = recording.header.nodes.map(node => ({ node, name: `Student ${node}`, isOwn: false }))
    lists = new ReplayLists(round, { viewer: 'instructor', clusters: [], seats }, null)
    const row = lists.cluster.find(other => other.kind === 'incident')!
    mistake = momentAt(
      { round, lists, featured: null },
      { showsCluster: false, row, node: row.outline.node!, atMs: row.atMs },
    )
  })
  const withOptions = (change: (options: NonNullable<ShownMoment['options']>) => ShownMoment['options']) =>
    questionOfMoment(round, { ...mistake, options: change(mistake.options!) })

  test('says which node decides and what it knows, and names no student', () => {
    const { self, situation } = mistake.screen!
    const question = questionOfMoment(round, mistake)
    const facts = situation!.facts.replaceAll('**', '')
    expect(question.text.split('\n\n')).toEqual([
      `Quorums: you are node ${self.id}. ${facts} What should you do?`,
      expect.stringContaining(`Node ${self.id} holds`),
    ])
    expect(JSON.stringify(question)).not.toContain('Student')
  })

  test("has the card's options, of which the rule's is right and not the pressed one", () => {
    const { options, right } = questionOfMoment(round, mistake)
    const marked = mistake.options!
    expect(options).toEqual(marked.map(({ label }) => expect.stringContaining(label)))
    expect(marked[right!.option]).toMatchObject({ pressed: null, right: { detail: '' } })
    expect(right!.why).toContain(mistake.screen!.situation!.rule.replaceAll('**', ''))
  })

  test('fits in a lesson', () => {
    const plan = appendQuestion(newLesson(mission.id), questionOfMoment(round, mistake))
    expect(parseLessonPlan(JSON.stringify(plan))).toMatchObject({ ok: true })
  })

  test("drops the board's last sentences if the question would be too long", () => {
    const screen = mistake.screen!
    const situation = { ...screen.situation!, facts: 'A fact. '.repeat(36) }
    const { text } = questionOfMoment(round, { ...mistake, screen: { ...screen, situation } })
    expect(text.length).toBeLessThanOrEqual(QUESTION_LENGTH_MAX)
    expect(text).toMatch(/\n\nNode [A-E] .*\.$/)
  })

  test('names the other options that were allowed', () => {
    const { right } = withOptions(options => options.map(option => ({ ...option, isAllowed: true })))
    expect(right!.why).toMatch(new RegExp(`Also allowed: .*${mistake.options!.find(({ pressed }) => pressed)!.label}`))
  })

  test('is the same for a card that is still open', () => {
    expect(withOptions(() => null).right?.option).toBe(questionOfMoment(round, mistake).right!.option)
  })

  test.each([1, OPTIONS_MAX + 1])('leaves the options to the instructor if the card has %i', length => {
    const question = withOptions(([first]) => Array.from({ length }, () => first!))
    expect(question).toEqual({ kind: 'question', text: questionOfMoment(round, mistake).text, options: ['', ''] })
  })

  test('says what the node saw after a typed question, unless that has no room', () => {
    const moment = { ...mistake, screen: { ...mistake.screen!, situation: null } }
    const textAfter = (text: string) => withBoardSummary(mission, moment, { kind: 'question', text, options: [] }).text
    expect(textAfter('Is it safe?')).toMatch(/^Is it safe\?\n\nYou are node [A-E]\. .{20,}/)
    expect(textAfter('?'.repeat(390))).toHaveLength(390)
  })

  test('is empty without a card, and for a round whose screens cannot be rebuilt', () => {
    for (const screen of [{ ...mistake.screen!, situation: null }, null])
      expect(questionOfMoment(round, { ...mistake, screen })).toEqual({ kind: 'question', text: '', options: ['', ''] })
  })
})

describe('the questions of a round', () => {
  for (const mission of Object.values(missions))
    test(`repeat no sentence in ${mission.id}`, tierOf(mission), () => {
      const options = { seed: 3, stage: 'guided', strategy: answerCarelessly(30), untilMs: 90_000 } as const
      const recording = playDecisionCards(mission, options)
      const round = runToCompletion(buildReplayRound(replay(mission, recording)))
      const lists = new ReplayLists(round, null, null)
      const times = Array.from({ length: 30 }, (_, index) => 3_000 * index)
      const texts = times.flatMap(atMs =>
        recording.header.nodes.map(
          node =>
            questionOfMoment(
              round,
              momentAt({ round, lists, featured: null }, { showsCluster: false, row: null, node, atMs }),
            ).text,
        ),
      )
      expect(texts.some(text => text !== '')).toBe(true)
      for (const sentences of texts.map(text => text.split(/(?<=[.?!])\s+/)))
        expect(sentences).toEqual([...new Set(sentences)])
    })
})
