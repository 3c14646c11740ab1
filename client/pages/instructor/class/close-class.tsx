import { signal } from '@preact/signals'
import { Button, Dialog, NewTabLink } from '../../../components/index.ts'
import { ClassRetentionPanel } from '../../../components/class/class-retention.tsx'
import { removeSavedClass, findSavedClass } from '../../../link/storage/saved-classes.ts'
import { texts } from '#text/instructor'
import { texts as privacy } from '#text/privacy'
import type { InstructorSession } from '../state/session.ts'
import { pathTo } from '../../../link/page/paths.ts'

/** Title of the class that was last deleted, for the confirmation on the start page. */
export const lastDeletedTitle = signal<string | null>(null)

/** Returns the class title from the lobby or from browser storage, falling back to the class code. */
export const classTitleOf = ({ code, link }: InstructorSession): string =>
  link.lobby.value?.title ?? findSavedClass(code)?.title ?? code

/** Shows how long the class is retained, with controls to delete it or to restore it after it has expired. */
export function RetentionControls({ session, onRestored }: { session: InstructorSession; onRestored?: () => void }) {
  const { code, secret } = session
  // Read the title now: deleting the class removes its lobby, and browser storage may not have the title.
  const title = classTitleOf(session)
  const leave = (): void => {
    lastDeletedTitle.value = title
    removeSavedClass(code)
    location.hash = ''
  }
  return (
    <>
      <ClassRetentionPanel code={code} secret={secret} onDeleted={leave} onRestored={onRestored} />
      <p>
        <NewTabLink href={pathTo('/privacy')}>{privacy.retention.more}</NewTabLink>
      </p>
    </>
  )
}

/** Asks for confirmation before closing the class for everyone, and offers the retention controls. */
export function CloseClassSheet({ session }: { session: InstructorSession }) {
  return (
    <Dialog name="close-class" title={texts.bar.close} onClose={session.closeSheet}>
      <p>{texts.bar.closeDescription}</p>
      <div class="instructor-row">
        <Button
          kind="primary"
          onClick={() => {
            void session.command({ kind: 'close' })
          }}
        >
          {texts.bar.reallyClose}
        </Button>
        <Button onClick={session.closeSheet}>{texts.bar.cancelClose}</Button>
      </div>
      <RetentionControls session={session} />
    </Dialog>
  )
}

/** Offers the retention controls for a class that stays open. */
export function RetentionSheet({ session }: { session: InstructorSession }) {
  return (
    <Dialog name="retention" title={texts.bar.data} onClose={session.closeSheet}>
      <RetentionControls session={session} />
    </Dialog>
  )
}
