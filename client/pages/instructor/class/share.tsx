import { useState } from 'preact/hooks'
import { Button, CopyableLink, QrCode, Dialog, SegmentedField } from '../../../components/index.ts'
import type { CopyableLinkProps } from '../../../components/class/copy-link.tsx'
import { markLinkSaved, SaveLinkReminder, useIsLinkSaved } from '../../../components/class/instructor-link.tsx'
import { joinUrl, getServerUrl } from '../../../api/origins.ts'
import { texts } from '#text/lesson-controls'
import type { SessionProps, InstructorSession } from '../state/session.ts'
import { usePolled } from '../../../components/hooks/use-polled.ts'
import { fetchClassWork } from '../../../api/work.ts'
import { classTitleOf } from './class-actions.tsx'
import { findSavedClass } from '../../../storage/saved-classes.ts'
import { AddressNotice } from '../../../components/class/address-notice.tsx'

const t = texts.share

/** Shows the links of a class: for students, the projector, a co-instructor, and the instructor's own second device. */
export function ShareSheet({ session, lobby }: SessionProps) {
  const { code } = session
  const keys = session.links.value
  const origin = getServerUrl()
  return (
    <Dialog name="share-class" title={t.title} onClose={session.closeSheet}>
      <div class="share-row">
        <CopyableLink label={t.join} url={joinUrl(code)} />
        <QrCode text={joinUrl(code)} sizePx={92} label={t.join} />
      </div>
      <AddressNotice use="class" />
      {keys === null ? (
        <p class="quiet">{t.onlyInstructor}</p>
      ) : (
        <>
          <SecretLink
            label={t.projector}
            note={t.projectorNote}
            url={`${origin}/projector#${code}.${keys.projector}`}
          />
          <SecretLink label={t.co} note={t.coNote} url={`${origin}/instructor#${code}.${keys.coInstructor}`} />
          <SecretLink
            label={t.own}
            note={t.ownNote}
            url={`${origin}/instructor#${code}.${session.secret}`}
            onCopied={() => markLinkSaved(code, session.secret)}
          />
          <ClassLinkReminder session={session} when="always" />
        </>
      )}
      <SegmentedField
        class="share-scores"
        label={texts.scores.label}
        description={texts.scores.description}
        value={lobby.scoresLive ? 'live' : 'after'}
        onChange={when => {
          void session.command({ kind: 'scores', live: when === 'live' })
        }}
        options={[
          { value: 'after', label: texts.scores.after },
          { value: 'live', label: texts.scores.live },
        ]}
      />
      <p class="quiet" role="status">
        {t.pages({ pages: session.instructorCount.value })}
      </p>
    </Dialog>
  )
}

/** A link that contains a key. It stays hidden until it is asked for, because the page may be projected. */
function SecretLink({ note, ...link }: CopyableLinkProps & { note: string }) {
  const [isVisible, setIsVisible] = useState(false)
  return isVisible ? (
    <div class="share-row">
      <CopyableLink {...link} />
      <QrCode text={link.url} sizePx={92} label={link.label} />
    </div>
  ) : (
    <p class="share-secret">
      <span>
        <b>{link.label}</b> <small>{note}</small>
      </span>
      <Button kind="quiet" icon="eye" label={`${t.show}: ${link.label}`} onClick={() => setIsVisible(true)}>
        {t.show}
      </Button>
    </p>
  )
}

const POLL_INTERVAL_MS = 10_000

/** Asks the instructor to save their link: at once, or when there is work or the key could not be stored. */
export function ClassLinkReminder({ session, when }: { session: InstructorSession; when: 'always' | 'has-work' }) {
  const { code, secret } = session
  const key = useIsLinkSaved(code, secret) ? '' : secret
  const hasWork = (usePolled(fetchClassWork, { code, key }, POLL_INTERVAL_MS).value?.pieces.length ?? 0) > 0
  if (!hasWork && when === 'has-work' && findSavedClass(code) !== undefined) return null
  return <SaveLinkReminder code={code} secret={secret} title={classTitleOf(session)} hasWork={hasWork} />
}
