import { describe, expect, test } from 'vitest'
import { PRESS_GUARD_MS } from '#client/model/student/press-guard.ts'
import { texts as electionText } from '#text/missions/election'
import { texts as kitText } from '#text/missions/kit'
import { joinAt, startRound } from '../../server/harness/classroom.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { advanceUntilShown, openClass } from '../instructor/steps.ts'

const { board, cards } = electionText.play

describe('a student in an election', () => {
  const site = setUpSite()

  /** Lets time pass and goes through the queue until the card offers an option, and presses it. */
  async function press(tab: Tab, option: string): Promise<void> {
    const selector = `[data-option^="${option}"]`
    await site.clock.advanceUntil(option, () => tab.all(selector)[0] ?? tab.all('.queue-stack')[0]?.click())
    await tab.advance(PRESS_GUARD_MS + 1)
    await tab.user.click(await tab.find(selector))
  }

  /** Lets A start an election, in which B votes for A and the other nodes do nothing. */
  async function collectTwoVotes(nodes: number) {
    const { code, instructor, command, join } = await openClass(site)
    const [ana, ben] = [await join('Ana'), await join('Ben')]
    for (let seat = 3; seat <= nodes; seat++) await joinAt(site.url, code, { role: 'student', name: `Student ${seat}` })
    await startRound(instructor, nodes, false, { level: 'L2' })
    await command({ kind: 'stand-in', afterS: 0 }, { kind: 'speed', speed: 1 })
    for (const tab of [ana, ben]) {
      await tab.find('.live-board .sr-only')
      tab.isClockHeld = true
    }
    await press(ana, 'start-election')
    await press(ben, 'grant-vote')
    await ben.waitForText(cards.voteRequested({ node: 'A', term: 1 }))
    await advanceUntilShown(site, ben, '.live-board .sr-only', board.votedFor({ term: 1, node: 'A' }))
    await advanceUntilShown(site, ana, '.live-board .sr-only', `2 of ${nodes} votes`)
    return { ana, ben, instructor }
  }

  test("leads with a classmate's vote among three nodes", async () => {
    const { ana } = await collectTwoVotes(3)
    await press(ana, 'become-leader')
    await advanceUntilShown(site, ana, '.live-board .sr-only', board.role.leader({ term: 1 }))
  })

  test('leads with two of five votes only after a warning, and is not shown the violation', async () => {
    const { ana, ben, instructor } = await collectTwoVotes(5)
    await press(ana, 'become-leader')
    const warning = electionText.mistakes.noMajority.warning({ votes: 2, majority: 3 })
    await ana.waitForText(kitText.confirmation({ warning }))
    await site.clock.advance(100)
    await press(ana, 'become-leader')
    await site.clock.advanceUntil('the violation', () =>
      instructor.all('clusterResult').some(({ incidents }) => incidents?.length),
    )
    const values = { node: 'A', term: 1, count: 2, nodes: 5, voters: ['A', 'B'], majority: 3 }
    expect(ana.text() + ben.text()).not.toContain(electionText.invariants['quorum-to-lead'].sentence(values))
  })
})
