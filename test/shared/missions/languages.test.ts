import { describe, expect, test } from 'vitest'
import { describeRefusal } from '#shared/describe/refusals.ts'
import { warningFor } from '#shared/analysis/decisions/judge-move.ts'
import { completeAction } from '#shared/analysis/decisions/situations.ts'
import { faults } from '#shared/faults/index.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import { resolveText } from '#shared/describe/resolve-text.ts'
import { inLanguage } from '../../helpers/in-language.ts'
import { byTier } from '../../helpers/sample-sizes.ts'
import { spanishMissions } from './spanish-missions.ts'
import type { Refusal } from '#shared/sim/model/refusals.ts'
import type { TimedText } from '#shared/sim/model/view/screen.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Self } from '#shared/sim/model/types.ts'
import { tierOf } from '../../helpers/missions.ts'

/** Returns every text on a student's screen: messages, requests, and buttons with their warnings and refusals. */
function screenTexts(mission: Mission, self: Self): string[] {
  const targets = [null, ...self.inbox, ...self.requests]
  const refusalOf = (refusal: Refusal | null): string | null =>
    refusal === null ? null : describeRefusal(refusal, mission)
  const buttonTexts = Object.entries(mission.protocol.actions).flatMap(([kind, spec]) =>
    targets.flatMap(target => {
      const action = { kind, ...(target !== null && { ['body' in target ? 'message' : 'request']: target.n }) } as never
      return spec.isOffered(self, target)
        ? [
            spec.label(self),
            target === null && kind !== 'start-election' && kind !== 'become-leader'
              ? null
              : warningFor(mission, self, completeAction(mission, self, action)),
            refusalOf(spec.refusal?.(self, action) ?? null),
          ]
        : []
    }),
  )
  return [
    ...self.inbox.map(message => mission.view.describeMessage(self, message)),
    ...self.requests.map(request => mission.view.describeRequest(self, request)),
    ...buttonTexts,
  ].map(text => text ?? '')
}

/** How often the screens are sampled. */
const SAMPLE_INTERVAL_MS = byTier({ test: 5_000, soak: 500 })

describe.each(Object.keys(missions))('%s in two languages', id => {
  const english = missions[id]!
  const spanish = spanishMissions[id]!

  test("translates every text on a student's screen during a long round", tierOf(id), () => {
    const plan = { seed: 5, nodes: 5, durationMs: 300_000, rules: 'good', chaos: 'random', skipDigest: true } as const
    const { settings, inputs } = playHeadlessRound(english, plan, () => {})
    const sim = startSimulation({ mission: english, faults, skipDigest: true }, plan.seed, settings)
    const distinctTexts = new Set<string>()
    const untranslated = new Set<string>()
    for (let atMs = SAMPLE_INTERVAL_MS; atMs <= 300_000; atMs += SAMPLE_INTERVAL_MS) {
      for (; inputs[0] !== undefined && inputs[0].atMs <= atMs;) sim.submit(inputs.shift()!)
      if (sim.world.ended) break
      sim.runUntil(atMs)
      for (const seat of sim.ids.keys()) {
        // A crashed node has no screen.
        if (sim.world.nodes[seat]?.isUp !== true) continue
        const self = sim.self(seat)
        const englishTexts = screenTexts(english, self)
        const translated = inLanguage('es', () => screenTexts(spanish, self))
        expect(translated).toHaveLength(englishTexts.length)
        for (const [index, text] of englishTexts.entries()) {
          distinctTexts.add(text)
          if (translated[index] === text && /[a-z]{3}/i.test(text)) untranslated.add(text)
        }
      }
    }
    expect(distinctTexts.size).toBeGreaterThan(45)
    expect([...untranslated]).toEqual([])
  })

  test('translates the lesson, rules and metrics', () => {
    const resolveAtL0 = (text: TimedText, mission: Mission): string => resolveText(text, mission, 'L0')
    const allTexts = (mission: Mission): string[] => [
      mission.lesson.brief,
      ...mission.lesson.ruleCard.rules.flatMap(({ strong, rest }) => [
        resolveAtL0(strong, mission),
        resolveAtL0(rest, mission),
      ]),
      ...Object.values(mission.lesson.cues).flatMap(({ text, question, answers }) => [
        text,
        question ?? '-',
        ...(answers ?? []),
      ]),
      ...mission.lesson.questions.flatMap(({ question, answers }) => [question, ...answers]),
      ...Object.values(mission.protocol.rules).map(({ sentence }) => resolveAtL0(sentence, mission)),
      ...Object.values(mission.scoring.metrics).map(({ title }) => title),
    ]
    const englishTexts = allTexts(english)
    const translated = allTexts(spanish)
    expect(translated).toHaveLength(englishTexts.length)
    expect(englishTexts.filter((text, index) => text !== '-' && translated[index] === text)).toEqual([])
    expect(Object.keys(spanish.lesson.glossary)).toHaveLength(Object.keys(english.lesson.glossary).length)
    const tableHeadings = (mission: Mission): string[] =>
      Object.values(mission.lesson.cues).flatMap(({ table }) => (table === undefined ? [] : [table.head.join()]))
    expect(tableHeadings(spanish).filter(head => tableHeadings(english).includes(head))).toEqual([])
  })

  test("translates each invariant's name, statement, prevention and violation text", () => {
    expect(Object.keys(spanish.scoring.invariants)).toEqual(Object.keys(english.scoring.invariants))
    for (const [invariant, { name, statement, prevention, sentence }] of Object.entries(english.scoring.invariants)) {
      const translated = spanish.scoring.invariants[invariant]!
      expect([translated.statement, translated.prevention]).not.toContain(statement)
      expect([translated.statement, translated.prevention]).not.toContain(prevention)
      expect(translated.name).not.toBe(name)
      expect(translated.sentence).not.toBe(sentence)
    }
  })
})
