import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { playRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import {
  playUntilViolation,
  checkObjective,
  findShortestViolation,
  findShortestMiss,
} from '../contract/misconceptions.ts'
import { reproCommand } from '../contract/rounds.ts'
import { formatTranscript } from '../format-transcript.ts'
import { folder, nameOf, planIn } from './plan.ts'

/**
 * The shortest way found in which each misconception breaks its claim, as a story. A change of the simulation or of the
 * mission shows here in words. `TRANSCRIPTS=write` looks for the shortest runs again: read what changed before
 * committing it.
 */
const write = ['write', 'search'].includes(process.env['TRANSCRIPTS'] ?? '')

function textOf(
  mission: Mission,
  plan: HeadlessOptions,
  what: string,
  facts: readonly Fact[],
  told: readonly Fact[] = facts,
): string {
  const { statement, heldBy } = mission.protocol.misconceptions[plan.rules] ?? { statement: '', heldBy: 'one' }
  return [
    `${mission.title} ${heldBy === 'one' ? 'One who believes' : 'All believe'} "${statement}" ${what}`,
    `plan: seed ${plan.seed}, ${plan.nodes} nodes, chaos ${String(plan.chaos)}, ${plan.durationMs} ms${plan.position === undefined ? '' : `, from ${plan.position}`}`,
    `repeat: ${reproCommand(mission.id, plan)}`,
    `Lines with a star are the witness. Chores are left out: ${facts.length} facts in all.`,
    '',
    ...formatTranscript(mission, told),
    '',
  ].join('\n')
}

function violationText(mission: Mission, plan: HeadlessOptions, invariant: string): string {
  const facts = playUntilViolation(mission, plan, invariant)
  return facts === null
    ? `${invariant} is not broken by this plan any more.\n`
    : textOf(mission, plan, `This breaks: ${mission.scoring.invariants[invariant]?.statement ?? invariant}`, facts)
}

/** How much is told of a round in which the same happens over and over. */
const BEGINNING_MS = 45_000

function missText(mission: Mission, plan: HeadlessOptions, id: string): string {
  const facts: Fact[] = []
  playRound(mission, plan, fact => facts.push(fact))
  const metric = mission.scoring.metrics[id]
  const [wrong, good] = [checkObjective(mission, plan, id), checkObjective(mission, { ...plan, rules: 'good' }, id)]
  return textOf(
    mission,
    plan,
    `"${metric?.title}" comes to ${wrong.value} ${metric?.unit}; bots that play well need ${good.value} at this seed. It goes on as it begins:`,
    facts,
    facts.filter(fact => fact.atMs < BEGINNING_MS),
  )
}

/** Compares with the file, or looks for the shortest run anew and writes it. */
function keep(
  name: string,
  rules: string,
  find: () => { plan: HeadlessOptions } | null,
  tell: (plan: HeadlessOptions) => string,
): void {
  const path = `${folder}${name}`
  if (write) {
    const best =
      existsSync(path) && process.env['TRANSCRIPTS'] !== 'search'
        ? { plan: planIn(readFileSync(path, 'utf8'), rules) }
        : find()
    if (best === null) throw new Error(`no run for ${name}`)
    writeFileSync(path, tell(best.plan))
  }
  expect(existsSync(path), `${name} is missing: TRANSCRIPTS=write makes it`).toBe(true)
  const text = readFileSync(path, 'utf8')
  expect(tell(planIn(text, rules))).toBe(text)
}

/** Looking for the shortest run plays every seed. */
const SEARCH_MS = 300_000
const expected: string[] = []
for (const [id, mission] of Object.entries(missions)) {
  describe(id, () => {
    for (const [rules, { violates, missesObjective }] of Object.entries(mission.protocol.misconceptions)) {
      for (const invariant of violates) {
        const name = nameOf(id, rules, invariant)
        expected.push(name)
        test(
          `the story of how ${rules} breaks ${invariant}`,
          () =>
            keep(
              name,
              rules,
              () => findShortestViolation(mission, rules, invariant),
              plan => violationText(mission, plan, invariant),
            ),
          SEARCH_MS,
        )
      }
      if (missesObjective === undefined) continue
      const name = nameOf(id, rules, missesObjective)
      expected.push(name)
      test(
        `the story of how ${rules} misses ${missesObjective}`,
        () =>
          keep(
            name,
            rules,
            () => findShortestMiss(mission, rules, missesObjective),
            plan => missText(mission, plan, missesObjective),
          ),
        SEARCH_MS,
      )
    }
  })
}

test('every transcript belongs to a misconception', () => {
  expect(
    readdirSync(folder)
      .filter(name => name.endsWith('.txt'))
      .toSorted(),
  ).toEqual(expected.toSorted())
})
