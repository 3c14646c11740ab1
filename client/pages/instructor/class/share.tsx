import { useState } from 'preact/hooks'
import { Button, CopyableLink, QrCode, SegmentedControl, Dialog } from '../../../components/index.ts'
import { markLinkSaved } from '../../../components/class/instructor-link.tsx'
import type { LobbyView } from '../../../link/room/connection.ts'
import { joinUrl, getPublicUrl } from '../../../link/api/origins.ts'
import { texts } from '../../../texts/lesson-controls.ts'
import type { InstructorSession } from '../state/session.ts'
import { pathTo } from '../../../link/page/paths.ts'
import { AddressNotice } from '../../../components/class/address-notice.tsx'

const t = texts.share

/** Shows the links of a class: for students, the projector, a co-instructor, and the instructor's own second device. */
export function ShareSheet({ session, lobby }: { session: InstructorSession; lobby: LobbyView }) {
  const [isOwnLinkVisible, setIsOwnLinkVisible] = useState(false)
  const { code } = session
  const keys = session.links.value
  const origin = getPublicUrl()
  return (
    <Dialog
      title={t.title}
      closeLabel={texts.close}
      onClose={() => {
        session.sheet.value = null
      }}
    >
      <div class="share-row">
        <CopyableLink label={t.join} url={joinUrl(code)} />
        <QrCode text={joinUrl(code)} sizePx={92} label={t.join} />
      </div>
      <AddressNotice use="class" />
      {keys === null ? (
        <p class="quiet">{t.onlyInstructor}</p>
      ) : (
        <>
          <CopyableLink label={t.projector} url={`${origin}/projector#${code}.${keys.projector}`}>
            <a
              class="button button-plain"
              href={pathTo(`/projector#${code}.${keys.projector}`)}
              target="_blank"
              rel="noreferrer"
            >
              <span>{t.openProjector}</span>
            </a>
          </CopyableLink>
          <CopyableLink label={t.co} url={`${origin}/instructor#${code}.${keys.coInstructor}`} />
          {isOwnLinkVisible ? (
            <div class="share-row">
              <CopyableLink
                label={t.own}
                url={`${origin}/instructor#${code}.${session.secret}`}
                onCopied={() => markLinkSaved(code, session.secret)}
              />
              <QrCode text={`${origin}/instructor#${code}.${session.secret}`} sizePx={92} label={t.own} />
            </div>
          ) : (
            <p class="share-own">
              <b>{t.own}</b> <span class="quiet">{t.ownNote}</span>{' '}
              <Button kind="quiet" icon="eye" onClick={() => setIsOwnLinkVisible(true)}>
                {t.showOwn}
              </Button>
            </p>
          )}
        </>
      )}
      <div class="share-scores">
        <span>
          <b>{texts.scores.label}</b> <small>{texts.scores.description}</small>
        </span>
        <SegmentedControl
          label={texts.scores.label}
          value={lobby.scoresLive ? 'live' : 'after'}
          onChange={when => {
            void session.command({ kind: 'scores', live: when === 'live' })
          }}
          options={[
            { value: 'after', label: texts.scores.after },
            { value: 'live', label: texts.scores.live },
          ]}
        />
      </div>
      <p class="quiet" role="status">
        {t.pages(session.instructorCount.value)}
      </p>
    </Dialog>
  )
}
