// The one list of a class's students. It opens over any page of the instructor view, so a lesson goes on behind it.

import { signal } from '@preact/signals'
import { useEffect, useRef, useState } from 'preact/hooks'
import { texts } from '#text/lesson-controls'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import { Dialog, Notice } from '../../../components/index.ts'
import { replaceUrl } from '../../../storage/history-entry.ts'
import type { InstructorSession } from '../state/session.ts'
import type { LobbyView } from '../../../room/lobby-view.ts'
import { InputField } from '../../../components/input-field.tsx'

/** The student who is ticked when the dialog next opens. */
const requestedStudent = signal<string | null>(null)

/** Opens the list with one student ticked. */
export function manageStudent(session: InstructorSession, student: string): void {
  requestedStudent.value = student
  session.sheet.value = 'people'
}

/** Returns whether the URL asks for the list, with `?students`, and removes that so that a reload does not. */
export function takeStudentsRequestFromUrl(): boolean {
  const url = new URL(location.href)
  if (!url.searchParams.has('students')) return false
  url.searchParams.delete('students')
  replaceUrl(url)
  return true
}

/**
 * Shows the search field at once, so that a typed name cannot trigger shortcuts, and loads the list on demand. `lobby`
 * is null for a closed class.
 */
export function StudentsDialog({ session, lobby }: { session: InstructorSession; lobby: LobbyView | null }) {
  const [query, setQuery] = useState('')
  const [initialStudent] = useState(requestedStudent.peek())
  useEffect(() => void (requestedStudent.value = null), [])
  const searchField = useRef<HTMLInputElement>(null)
  const module = useLoaded(() => import('./student-list.tsx'), [])
  const restartSearch = (): void => {
    setQuery('')
    searchField.current?.focus()
  }
  return (
    <Dialog name="people" title={texts.people.title} onClose={session.closeSheet}>
      <InputField
        label={texts.people.filter}
        ref={searchField}
        type="search"
        autoFocus
        value={query}
        onInput={setQuery}
      />
      {/* The dialog covers the page's own notice, which says why a command was refused. */}
      {session.notice.value !== null && <Notice kind="info">{session.notice.value}</Notice>}
      {module && <module.StudentList {...{ session, lobby, query, initialStudent, restartSearch }} />}
    </Dialog>
  )
}
