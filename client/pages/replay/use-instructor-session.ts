import { useEffect, useMemo } from 'preact/hooks'
import type { SavedClass } from '../../storage/saved-classes.ts'
import { InstructorSession } from '../instructor/state/session.ts'

/** Connects the page to a class as one of its instructor views, while the component is mounted. */
export function useInstructorSession({ code, secret }: SavedClass): InstructorSession {
  const session = useMemo(() => new InstructorSession(code, secret), [code])
  useEffect(() => () => session.close(), [session])
  return session
}
