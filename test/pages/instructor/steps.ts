// Steps that the page tests of the instructor view share.

import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import type { StudentCredentials } from '#shared/wire/work.ts'
import { texts as betweenText } from '#text/between-rounds'
import { texts as labelText } from '#text/fault-labels'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { texts as frameText } from '#text/instructor-frame'
import { texts as viewText } from '#text/instructor-view'
import { closeLater } from '../../helpers/cleanup.ts'
import { createTestClass, expectOk, joinAt, startRound, until } from '../../server/harness/classroom.ts'
import type { Site } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'

type TestClass = Awaited<ReturnType<typeof createTestClass>>

/** Adds functions that open the pages of a class, each in a new profile. Its round is paused after the test. */
export function withPages(site: Site, created: TestClass) {
  const { instructor, opened } = created
  const { code, secret } = opened
  closeLater(() => instructor.closed ?? (instructor.lobby.phase === 'round' && instructor.command({ kind: 'pause' })))
  async function command(...commands: InstructorCommand[]): Promise<void> {
    for (const one of commands) await expectOk(instructor.command(one))
  }
  return {
    ...created,
    /** Sends commands through the SDK, and throws if one is refused. */
    command,
    async endRound(): Promise<void> {
      await command({ kind: 'end' })
      await site.clock.advance(1_000)
      await until('the end of the round', () => instructor.lobby.phase !== 'round')
    },
    code,
    secret,
    openView: () => site.visit(`/instructor#${code}.${secret}`),
    openProjector: async () =>
      site.visit(`/projector#${code}.${(await instructor.first('instructorWelcome')).links?.projector}`),
    /** Connects the trial student through the SDK, and returns its token. */
    async joinAsTrial(): Promise<string> {
      const name = 'Trial student'
      const response = await fetch(`${site.url}/api/classes/${code}/work/students/trial`, {
        method: 'POST',
        headers: { authorization: `Bearer ${secret}`, 'content-type': 'application/json' },
        body: JSON.stringify({ name }),
      })
      const { token } = (await response.json()) as StudentCredentials
      await joinAt(site.url, code, { role: 'student', name, token })
      return token
    },
    /** Joins as a student, and waits for the lobby. */
    async join(name = 'Brisk Otter'): Promise<Tab> {
      const tab = await site.visit(`/play?code=${code}#name=${encodeURIComponent(name)}`)
      await tab.find('.meet-node')
      return tab
    },
  }
}

/** Opens a class whose instructor and first students connect through the SDK. */
export const openClass = async (site: Site, studentCount = 0) =>
  withPages(site, await createTestClass(site.url, studentCount))

/** Presses Space each time that the yellow button announces the next of `labels`. */
export async function pressSpaceFor(view: Tab, ...labels: (string | RegExp)[]): Promise<void> {
  for (const label of labels) {
    await view.find('.frame-next', label)
    await view.press(' ')
  }
}

export async function setAdvanced(view: Tab, isOn = true): Promise<void> {
  const control = await view.findControl('switch', frameText.advanced)
  if (control.matches(':checked, [aria-checked="true"]') !== isOn) await view.user.click(control)
  // A focused switch would take the next Space.
  control.blur()
}

/** Shows a section of Advanced during a round. */
export async function showSection(view: Tab, section: keyof typeof viewText.advanced.sections): Promise<void> {
  await setAdvanced(view)
  await view.click('radio', viewText.advanced.sections[section], '.advanced-tools')
}

/** Shows a section of Advanced after a round. */
export async function showDrawerSection(view: Tab, section: keyof typeof betweenText.drawer.sections): Promise<void> {
  await setAdvanced(view)
  await view.click('radio', betweenText.drawer.sections[section], '.frame-drawer')
}

/** Opens the instructor view of a paused round at speed 4, in clusters of five. No bot stands in for a student. */
export async function openPausedRound(
  site: Site,
  studentCount = 0,
  mission = 'election',
  faults: boolean | FaultPlan = false,
) {
  const created = await openClass(site, studentCount)
  if (typeof faults !== 'boolean') await created.command({ kind: 'plan', plan: faults })
  await startRound(created.instructor, 5, faults !== false, { mission, level: 'L2' })
  await created.command({ kind: 'stand-in', afterS: 0 }, { kind: 'pause' })
  const view = await created.openView()
  await view.find('.stage-label')
  return { ...created, view }
}

/** Opens the settings of a fault from More faults. */
export async function openFault(view: Tab, type: string): Promise<void> {
  for (const selector of ['.more-faults-toggle', '.more-faults summary', `.more-faults [data-fault="${type}"]`])
    await view.user.click(await view.find(selector))
  await view.find('.palette-form')
}

/** Heals the fault whose label on the stage begins with `label`, and waits until the label is gone. */
export async function heal(view: Tab, label: string): Promise<void> {
  await view.click('button', labelText.healFault({ label }), '.fault-labels')
  await view.waitForNone('.fault-label', label)
}

/**
 * Presses Space from the slide before a story until the button offers `nextLabel`. Waits each time until `projector`
 * shows the instructor's sentence, and returns the kinds of the steps.
 */
export async function stepThroughStory(view: Tab, projector: Tab, nextLabel: string): Promise<string[]> {
  const kinds: string[] = []
  await pressSpaceFor(view, lessonPlanText.results.story)
  await view.find('.on-projector .projector-story')
  for (;;) {
    const { textContent: sentence } = await view.find('.read-aloud p')
    await projector.find('.story-step-sentence', sentence)
    kinds.push((await projector.find('.story-step')).dataset['kind'] ?? '')
    if (view.all('.frame-next', nextLabel).length > 0) return kinds
    await view.press(' ')
    await view.waitForNone('.read-aloud p', sentence)
    await view.find('.on-projector .projector-story')
  }
}

/**
 * Lets time pass on the server and in the page, until an element matches `selector` and contains `text`. It looks every
 * two simulated seconds at speed 4, so it can miss a state as brief as one reading of the clock.
 */
export async function advanceUntilShown(site: Site, tab: Tab, selector: string, text = ''): Promise<void> {
  const stepMs = 500
  const probe = () => tab.advance(stepMs).then(() => tab.all(selector, text)[0])
  await site.clock.advanceUntil(`${selector} with the text "${text}"`, probe, stepMs)
}
