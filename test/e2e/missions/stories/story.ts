// A class of two students with pages, which a test steers through the instructor's connection.

import type { Page } from 'playwright-core'
import { fail } from '#shared/sim/model/assert.ts'
import type { Fact, FactKind, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { WARNED_KIND } from '#shared/sim/model/wait.ts'
import { expectOk, factsOf, joinAt, openClassAt, until } from '../../../server/harness/classroom.ts'
import type { TestPage } from '../../../server/harness/classroom.ts'
import type { TestApp } from '../../browser.ts'
import {
  chooseOption,
  optionSelector,
  pressUntil,
  skipCoach,
  waitForDebrief,
  waitForRound,
} from '../../student/steps.ts'

type Command = Parameters<TestPage['command']>[0]
type SetUp = Omit<Extract<Command, { kind: 'set-up' }>, 'kind'>

const FAST = 4
/** Slow enough to press an option before the situation changes. A paused round would accept no action. */
const SLOW = 0.25

/** Briefs Ada, who plays A, and Bo, who plays B. Bots play the other nodes, and never take over from a student. */
export async function briefStory(app: TestApp, setUp: SetUp) {
  const { code, secret } = await openClassAt(app.served.url)
  const instructor = await joinAt(app.served.url, code, { role: 'instructor', secret })
  const command = (next: Command) => expectOk(instructor.command(next))
  const a = await app.visit(`/play?code=${code}#name=Ada`)
  await until('Ada', () => instructor.lobby.here === 1)
  const b = await app.visit(`/play?code=${code}#name=Bo`)
  await until('Bo', () => instructor.lobby.here === 2)
  await command({ kind: 'set-up', ...setUp })
  await command({ kind: 'stand-in', afterS: 0 })
  await command({ kind: 'brief' })

  const facts = <K extends FactKind>(kind: K): FactOf<K>[] =>
    factsOf(instructor, 0).filter((fact: Fact): fact is FactOf<K> => fact.kind === kind)
  const moves = (): FactOf<'acted'>[] =>
    facts('acted').filter(({ rule, action }) => rule === null && action.kind !== WARNED_KIND)

  /** Runs the round fast until `wait` resolves, and slowly afterwards. */
  async function runUntil<T>(wait: () => Promise<T>): Promise<T> {
    await command({ kind: 'speed', speed: FAST })
    if (instructor.lobby.paused) await command({ kind: 'resume' })
    const result = await wait()
    await command({ kind: 'speed', speed: SLOW })
    return result
  }

  /** Runs the round until a card whose key starts with `cardKey` has the option `id`. */
  const runToOption = (page: Page, id: string, cardKey = ''): Promise<void> => {
    const card = cardKey === '' ? '' : `[data-card^="${cardKey}"]`
    return runUntil(() => pressUntil(page, '.queue-stack:enabled', `${card} ${optionSelector(id)}`))
  }

  /** Chooses an option on the card that is showing, and waits until the node has acted. */
  async function choose(page: Page, id: string): Promise<void> {
    const countBefore = moves().length
    await chooseOption(page, id)
    await until(`the move ${id}`, () => moves().length > countBefore)
  }

  return {
    code,
    secret,
    instructor,
    a,
    b,
    command,
    facts,
    /** The actions that the students have taken. */
    moves,
    runUntil,
    runToOption,
    choose,
    /** Starts the round paused and without faults. */
    async start(): Promise<void> {
      await command({ kind: 'start', chaos: false })
      await command({ kind: 'pause' })
      for (const page of [a, b]) await waitForRound(page)
    },
    /** Runs the round until the option is offered, and chooses it. */
    async play(page: Page, id: string, cardKey = ''): Promise<void> {
      await runToOption(page, id, cardKey)
      await choose(page, id)
    },
    /** Runs the round until there is a matching fact, and returns the first. */
    runToFact: <K extends FactKind>(kind: K, matches: (fact: FactOf<K>) => boolean): Promise<FactOf<K>> =>
      runUntil(() => until(`a fact of kind ${kind}`, () => facts(kind).find(matches))),
    async end(): Promise<void> {
      await command({ kind: 'end' })
      for (const page of [a, b]) await waitForDebrief(page)
    },
  }
}

/** Returns why the debrief shows its decision, such as `safety-violation`, or null if it shows none. */
export const reviewRank = (page: Page): Promise<string | null> =>
  page.locator('.debrief-headline').getAttribute('data-rank')

/** Matches the ranks of a decision that was right. */
export const SOUND_RANK = /^(move|restraint)/

/** Skips the coach, and waits for the briefing of a role. */
export async function expectBriefedAs(page: Page, { lesson }: Mission, role: string): Promise<void> {
  const { description } = lesson.roles?.[role] ?? fail(`the mission has the role ${role}`)
  await skipCoach(page)
  await page.locator('.briefing-you', { hasText: description }).waitFor()
}
