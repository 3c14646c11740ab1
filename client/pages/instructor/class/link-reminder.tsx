import { SaveLinkReminder, useIsLinkSaved } from '../../../components/class/instructor-link.tsx'
import { usePolled } from '../../../components/hooks/use-polled.ts'
import { fetchClassWork } from '../../../link/api/work.ts'
import type { InstructorSession } from '../state/session.ts'
import { classTitleOf } from './close-class.tsx'
import { findSavedClass } from '../../../link/storage/saved-classes.ts'

const POLL_INTERVAL_MS = 10_000

/** Asks the instructor to save their link: at once, or when there is work or the key could not be stored. */
export function ClassLinkReminder({ session, when }: { session: InstructorSession; when: 'always' | 'has-work' }) {
  const { code, secret } = session
  const key = useIsLinkSaved(code, secret) ? '' : secret
  const hasWork = (usePolled(fetchClassWork, { code, key }, POLL_INTERVAL_MS).value?.pieces.length ?? 0) > 0
  if (!hasWork && when === 'has-work' && findSavedClass(code) !== undefined) return null
  return <SaveLinkReminder code={code} secret={secret} title={classTitleOf(session)} hasWork={hasWork} />
}
