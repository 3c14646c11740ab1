import { Icon, QrCode, formatClassCode } from '../../../components/index.ts'
import { stripProtocol, isLoopbackHost, joinUrl, publicBaseUrls, getPublicUrl } from '../../../link/api/origins.ts'
import { texts as directTexts } from '../../../texts/lesson-controls.ts'
import { texts } from '../../../texts/instructor.ts'
import type { InstructorSession } from '../state/session.ts'
import { pathTo } from '../../../link/page/paths.ts'
import { StorageWarning } from '../../../components/class/saved-class-list.tsx'

/** Maximum number of alternative addresses listed, in case the first is unreachable. */
const OTHER_ORIGINS_MAX = 2

/** Shows the join address, class code and QR code, large enough to project. */
export function JoinPanel({ session }: { session: InstructorSession }) {
  const { code } = session
  const projectorKey = session.links.value?.projector
  const [primaryOrigin = getPublicUrl(), ...otherOrigins] = publicBaseUrls.value
  const [prefix, address, suffix] = texts.join.open(stripProtocol(primaryOrigin))
  const preflightUrl = `${stripProtocol(primaryOrigin)}/preflight`
  return (
    <section class="join-panel" aria-label={texts.join.label}>
      <StorageWarning />
      <p class="join-at">
        {prefix} <b class="mono">{address}</b> {suffix}
      </p>
      <p class="join-code mono" aria-label={texts.join.code([...code].join(' '))}>
        {formatClassCode(code)}
      </p>
      <QrCode text={joinUrl(code)} sizePx={216} label={texts.join.camera} />
      {projectorKey !== undefined && (
        <a
          class="button button-plain"
          href={pathTo(`/projector#${code}.${projectorKey}`)}
          target="_blank"
          rel="noreferrer"
        >
          <Icon name="expand" />
          <span>{directTexts.share.openProjector}</span>
        </a>
      )}
      {otherOrigins.length > 0 && (
        <p class="join-local" role="note">
          {texts.join.others(otherOrigins.slice(0, OTHER_ORIGINS_MAX).map(stripProtocol).join(', '))}
        </p>
      )}
      <p class="join-local">
        {texts.join.trouble}{' '}
        <a class="link" href={pathTo('/preflight')} target="_blank" rel="noopener">
          {preflightUrl}
        </a>
      </p>
      {isLoopbackHost(new URL(primaryOrigin).hostname) && (
        <p class="join-local" role="note">
          {texts.lobby.local}
        </p>
      )}
    </section>
  )
}
