// A class whose students have pages. During a round, the clocks of the server and of the pages advance together, and
// only when the test says so.

import { vi } from 'vitest'
import { LINGER_MS } from '#client/model/student/card-state.ts'
import type { Fact, FactKind, FactOf } from '#shared/sim/model/facts.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { WARNED_KIND } from '#shared/sim/model/wait.ts'
import { UserRateLimits } from '#server/class/attendance/user-rate-limits.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { setUpSite } from '../harness/site.ts'
import type { Site } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { openClass } from '../instructor/steps.ts'
import { expectOk, factsOf } from '../../server/harness/classroom.ts'
import { chooseOption, openReview, passTimeCall, showOption, waitForDebrief } from './steps.ts'

type SetUp = Omit<Extract<InstructorCommand, { kind: 'set-up' }>, 'kind'>
type StoryOptions = Partial<SetUp> & { missionId: string; seed?: number; names?: readonly string[] }
export type Story = Awaited<ReturnType<typeof briefClass>>

const STEP_MS = 1_000
const RUN_MS_MAX = 150_000

/** Starts a site for the enclosing `describe`. `briefStory` briefs Ada, who plays A, and Bo, who plays B. */
export function setUpStories() {
  let nextSeed = 1
  const site = setUpSite(() => ({ newSeed: () => nextSeed, gracePeriodMs: 1_000 }))
  const briefStory = ({ seed = 1, names = ['Ada', 'Bo'], ...setUp }: StoryOptions): Promise<Story> => {
    nextSeed = seed
    return briefClass(site, names, { level: 'L2', clusterSize: 3, minutes: 10, ...setUp })
  }
  return { site, briefStory }
}

async function briefClass(site: Site, names: readonly string[], setUp: SetUp) {
  // The pages send minutes' worth of pings in a real second.
  const rateLimit = vi.spyOn(UserRateLimits.prototype, 'takeMessage').mockReturnValue(true)
  closeLater(() => rateLimit.mockRestore())
  const created = await openClass(site)
  const { instructor } = created
  const command = (next: InstructorCommand) => expectOk(instructor.command(next))
  const tabs: Tab[] = []
  for (const name of names) tabs.push(await created.join(name))
  await command({ kind: 'set-up', ...setUp })
  await command({ kind: 'stand-in', afterS: 0 })
  await command({ kind: 'brief' })

  const facts = <K extends FactKind>(kind: K): FactOf<K>[] =>
    factsOf(instructor, 0).filter((fact: Fact): fact is FactOf<K> => fact.kind === kind)
  const moves = () => facts('acted').filter(({ rule, action }) => rule === null && action.kind !== WARNED_KIND)

  async function advance(ms: number): Promise<void> {
    // The pages go first. A page that has just been told the time would otherwise get ahead of its node.
    for (const tab of tabs) await tab.advance(ms, STEP_MS)
    await site.clock.advance(ms)
  }

  /** Runs the round until `probe` returns a truthy value. */
  async function runUntil<T>(what: string, probe: () => T | Promise<T>, stepMs = STEP_MS): Promise<NonNullable<T>> {
    for (let elapsedMs = 0; elapsedMs < RUN_MS_MAX; elapsedMs += stepMs) {
      const value = await probe()
      if (value) return value
      await advance(stepMs)
    }
    throw new Error(`The round ran in vain for ${what}. The pages show:\n${tabs.map(tab => tab.text()).join('\n')}`)
  }

  /** Runs the round until a card whose key starts with `cardKey` has the option `id`. */
  const runToOption = (tab: Tab, id: string, cardKey = '') => runUntil(id, () => showOption(tab, id, cardKey))

  /** Chooses an option on the card that is showing, and runs until the node has acted and the card can change. */
  async function choose(tab: Tab, id: string) {
    const countBefore = moves().length
    const result = await chooseOption(tab, id, { advance })
    await runUntil(`the move ${id}`, () => moves().length > countBefore, 100)
    await advance(LINGER_MS)
    return result
  }

  return {
    ...created,
    a: tabs[0]!,
    b: tabs[1]!,
    command,
    facts,
    /** Returns the actions that the students have taken. */
    moves,
    advance,
    runUntil,
    runToOption,
    choose,
    /** Starts the round, by default without its fault plan. */
    async start(chaos = false): Promise<void> {
      for (const tab of tabs) tab.isClockHeld = true
      await command({ kind: 'start', chaos })
      for (const tab of tabs) await tab.find('.round-timer')
    },
    /** Starts a fault, by default until it is healed. */
    fault: (type: string, params: { [name: string]: string[] }, durationMs: number | null = null) =>
      command({ kind: 'fault', cluster: 0, type, params, durationMs }),
    /** Runs the round until the option is offered, and chooses it. */
    async play(tab: Tab, id: string, cardKey = '') {
      await runToOption(tab, id, cardKey)
      return choose(tab, id)
    },
    /** Runs the round until there is a matching fact, and returns the first. */
    runToFact: <K extends FactKind>(kind: K, matches: (fact: FactOf<K>) => boolean = () => true): Promise<FactOf<K>> =>
      runUntil(`a fact of kind ${kind}`, () => facts(kind).find(matches)),
    /** Runs the round until a page has a matching element. */
    runToElement: (tab: Tab, selector: string, text: string | RegExp = '') =>
      runUntil(`${selector} ${text}`, () => tab.all(selector, text)[0]),
    /** Ends the round, and waits for each student's debrief. A second try stays open only if `offersTry` is set. */
    async end({ offersTry = false } = {}): Promise<void> {
      await command({ kind: 'end' })
      await advance(STEP_MS)
      for (const tab of tabs) await passTimeCall(tab)
      for (const tab of tabs) tab.isClockHeld = false
      for (const tab of tabs) await (offersTry ? openReview(tab) : waitForDebrief(tab))
    },
  }
}
