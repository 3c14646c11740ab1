import { signal } from '@preact/signals'
import { Button, Sheet } from '../../../components/index.ts'
import { ClassKeeping } from '../../../components/class/class-keeping.tsx'
import { dropClass, heldClass } from '../../../link/storage/held-classes.ts'
import { texts as directTexts } from '../../../texts/direct.ts'
import { texts } from '../../../texts/host.ts'
import { texts as privacy } from '../../../texts/privacy.ts'
import type { Session } from '../state/session.ts'
import { pathTo } from '../../../link/page/paths.ts'

/** The class that was deleted last, by its name: the page goes back to where one is opened, and says so there. */
export const deleted = signal<string | null>(null)

/** What the class is called: its lobby knows, and when that is gone perhaps this browser; else its code. */
export const titleOf = ({ code, link }: Session): string => link.lobby.value?.title ?? heldClass(code)?.title ?? code

/**
 * How long the class is kept, between rounds and after the last one; and the way back for one that was deleted by date.
 */
export function KeepOrDelete({ session, onBack }: { session: Session; onBack?: () => void }) {
  const { code, secret } = session
  // Asked now: with the class its lobby is gone, and a browser that came by a link knows no name.
  const title = titleOf(session)
  const leave = (): void => {
    deleted.value = title
    dropClass(code)
    location.hash = ''
  }
  return (
    <>
      <ClassKeeping code={code} secret={secret} onDeleted={leave} {...(onBack === undefined ? {} : { onBack })} />
      <p>
        <a href={pathTo('/privacy')} target="_blank" rel="noreferrer">
          {privacy.keeping.more}
        </a>
      </p>
    </>
  )
}

/** Closing ends the class for everybody, so it asks once more; and what becomes of it then is chosen here too. */
export function EndSheet({ session }: { session: Session }) {
  const stay = (): void => {
    session.sheet.value = null
  }
  return (
    <Sheet title={texts.bar.close} closeWords={directTexts.close} onClose={stay}>
      <p>{texts.bar.closeWords}</p>
      <div class="host-row">
        <Button
          kind="primary"
          onClick={() => {
            void session.command({ kind: 'close' })
          }}
        >
          {texts.bar.reallyClose}
        </Button>
        <Button onClick={stay}>{texts.bar.keepOpen}</Button>
      </div>
      <KeepOrDelete session={session} />
    </Sheet>
  )
}
