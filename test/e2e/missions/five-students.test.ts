// Five students play the cooperative round of Quorums, each on a page. The coordinator of one write confirms it as soon
// as its board shows a write quorum, and no sooner.

import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { setupOfStage } from '#shared/classroom/stage-setup.ts'
import { quorumStore } from '#shared/missions/quorum-store/index.ts'
import type { QuorumStoreTypes } from '#shared/missions/quorum-store/state.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { texts } from '#text/missions/quorum-store'
import { isMissing } from '../../helpers/needs.ts'
import { expectOk, factsOf } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { setUpApp } from '../browser.ts'
import { joinByLink, openClass } from '../journeys/steps.ts'
import { boardSummary, chooseOption, pressUntil, waitForRound } from '../student/steps.ts'

const NAMES = { A: 'Ana', B: 'Ben', C: 'Cleo', D: 'Dev', E: 'Eli' }
const WRITE_QUORUM = 3
/** Long enough for a retransmission and its acknowledgement. */
const SETTLE_MS = 12_000

interface Student {
  /** As a classmate's page prints it, such as `Ana (B)`. */
  label: string
  node: NodeId
  page: Page
}

/** Goes through a student's queue until the card's facts contain `text`. */
const showCard = ({ page }: Student, text: string) =>
  pressUntil(page, '.queue-stack:enabled', '.decision-card h2', text)

describe.skipIf(isMissing('headless'))('a write in a cluster of five students', () => {
  const clock = new TestClock()
  const app = setUpApp('five-students', () => ({ clock }))

  /** Starts the round without faults or stand-ins, and plays until the replicas have the cards of the first writes. */
  async function startWrite() {
    const { code, instructor } = await openClass(app)
    const students: Student[] = []
    // Students get their seats in the order in which they join.
    for (const [node, name] of Object.entries(NAMES))
      students.push({ label: `${name} (${node})`, node, page: await joinByLink(app, code, name) })
    await expectOk(instructor.command({ kind: 'stand-in', afterS: 0 }))
    await expectOk(instructor.command({ kind: 'set-up', ...setupOfStage(quorumStore, 'unguided', students.length) }))
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    await clock.advance(SETTLE_MS)
    await Promise.all(students.map(({ page }) => waitForRound(page)))
    const facts = () => factsOf(instructor, 0) as Fact<QuorumStoreTypes>[]
    const writes = facts().flatMap(fact =>
      fact.kind === 'requested' && fact.operation.kind === 'write' ? { ...fact, ...fact.operation } : [],
    )
    // No other write competes for this key, so Store is the right answer at every replica.
    const write = writes.find(one => writes.every(other => other === one || other.key !== one.key)) ?? fail('no write')
    const coordinator = students.find(({ node }) => node === write.node) ?? fail('no coordinator')
    return {
      instructor,
      coordinator,
      classmates: students.filter(student => student !== coordinator),
      async store(student: Student): Promise<void> {
        await showCard(
          student,
          texts.play.cards.replica.subject({ ...write, peer: coordinator.label, sent: write.value }),
        )
        await chooseOption(student.page, 'overwrite')
        await clock.advanceUntil('the press', () =>
          facts().some(fact => fact.kind === 'acted' && fact.node === student.node && fact.action.kind === 'overwrite'),
        )
      },
      /** Lets time pass, and confirms the write if the board then shows a quorum. Returns its number of replicas. */
      async confirmIfStored(): Promise<number> {
        await clock.advance(SETTLE_MS)
        await showCard(coordinator, texts.play.cards.subject.storing(write))
        const summary = (await boardSummary(coordinator.page).textContent()) ?? ''
        const count = summary.split(`holds ${write.value},`).length - 1
        if (count >= WRITE_QUORUM) await chooseOption(coordinator.page, 'reply-ok')
        return count
      },
      /** Plays until the client has a reply or gives up. */
      waitForOutcome: () =>
        clock.advanceUntil('the end of the write', () =>
          facts()
            .flatMap(fact => (fact.kind === 'replied' || fact.kind === 'expired' ? fact : []))
            .find(({ request }) => request === write.request),
        ),
      violations: () => facts().filter(({ kind }) => kind === 'violated'),
    }
  }

  test('completes only after two classmates have pressed, and without the others', async () => {
    const { classmates, store, confirmIfStored, waitForOutcome, violations } = await startWrite()
    expect(await confirmIfStored()).toBe(1)
    await store(classmates[0]!)
    expect(await confirmIfStored()).toBe(2)
    await store(classmates[1]!)
    expect(await confirmIfStored()).toBe(3)
    expect(await waitForOutcome()).toMatchObject({ kind: 'replied', reply: { kind: 'stored' } })
    expect(violations()).toEqual([])
  })

  test('cannot complete on the small side of a partition, although every classmate presses', async () => {
    const { instructor, coordinator, classmates, store, confirmIfStored, waitForOutcome } = await startWrite()
    const side = [coordinator.node, classmates[0]!.node]
    await expectOk(
      instructor.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side }, durationMs: null }),
    )
    for (const classmate of classmates) await store(classmate)
    for (let attempt = 0; attempt < 3; attempt++) expect(await confirmIfStored()).toBe(2)
    expect(await waitForOutcome()).toMatchObject({ kind: 'expired' })
  })
})
