// Steps that the page tests of the instructor view share.

import { texts as frameText } from '#text/instructor-frame'
import { texts as viewText } from '#text/instructor-view'
import { closeLater } from '../../cleanup.ts'
import { createTestClass } from '../../server/harness/classroom.ts'
import type { Site } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'

type TestClass = Awaited<ReturnType<typeof createTestClass>>

/** Adds functions that open the pages of a class, each in a new profile. Its round is paused after the test. */
export function withPages(site: Site, created: TestClass) {
  const { instructor, opened } = created
  const { code, secret } = opened
  closeLater(() => instructor.closed ?? (instructor.lobby.phase === 'round' && instructor.command({ kind: 'pause' })))
  return {
    ...created,
    code,
    secret,
    openView: () => site.visit(`/instructor#${code}.${secret}`),
    openProjector: async () =>
      site.visit(`/projector#${code}.${(await instructor.first('instructorWelcome')).links?.projector}`),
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
