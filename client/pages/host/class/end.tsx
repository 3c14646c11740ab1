import { signal } from '@preact/signals'
import { Button, Sheet } from '../../../components/index.ts'
import { ClassRetention } from '../../../components/class/class-keeping.tsx'
import { dropClass, heldClass } from '../../../link/storage/held-classes.ts'
import { texts as directTexts } from '../../../texts/direct.ts'
import { texts } from '../../../texts/host.ts'
import { texts as privacy } from '../../../texts/privacy.ts'
import type { Session } from '../state/session.ts'
import { pathTo } from '../../../link/page/paths.ts'

/** Title of the class that was last deleted, for the confirmation on the start page. */
export const deleted = signal<string | null>(null)

/** Returns the class title from the lobby or from browser storage, falling back to the class code. */
export const titleOf = ({ code, link }: Session): string => link.lobby.value?.title ?? heldClass(code)?.title ?? code

/** Shows how long the class is retained, with controls to delete it or to restore it after it has expired. */
export function RetentionControls({ session, onBack }: { session: Session; onBack?: () => void }) {
  const { code, secret } = session
  // Read the title now: deleting the class removes its lobby, and browser storage may not have the title.
  const title = titleOf(session)
  const leave = (): void => {
    deleted.value = title
    dropClass(code)
    location.hash = ''
  }
  return (
    <>
      <ClassRetention code={code} secret={secret} onDeleted={leave} {...(onBack === undefined ? {} : { onBack })} />
      <p>
        <a href={pathTo('/privacy')} target="_blank" rel="noreferrer">
          {privacy.retention.more}
        </a>
      </p>
    </>
  )
}

/** Asks for confirmation before closing the class for everyone, and offers the retention controls. */
export function EndSheet({ session }: { session: Session }) {
  const stay = (): void => {
    session.sheet.value = null
  }
  return (
    <Sheet title={texts.bar.close} closeLabel={directTexts.close} onClose={stay}>
      <p>{texts.bar.closeDescription}</p>
      <div class="host-row">
        <Button
          kind="primary"
          onClick={() => {
            void session.command({ kind: 'close' })
          }}
        >
          {texts.bar.reallyClose}
        </Button>
        <Button onClick={stay}>{texts.bar.cancelClose}</Button>
      </div>
      <RetentionControls session={session} />
    </Sheet>
  )
}
