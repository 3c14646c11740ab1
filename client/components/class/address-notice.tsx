import { useEffect } from 'preact/hooks'
import {
  addressScopeOf,
  containerHosts,
  getHomeworkLinkUrl,
  getPermanentLinkUrl,
  getServerUrl,
  getVerifiedLinkUrl,
  publicLinkStatus,
  startPollingOrigins,
} from '../../api/origins.ts'
import { texts } from '#text/address'
import { Button } from '../controls.tsx'
import { Icon } from '../icon.tsx'
import './address-notice.css'

export interface AddressNoticeProps {
  /** What the link is for: joining now, any later time, a personal link, one homework, or the slide that lists all. */
  use: 'class' | 'later' | 'personal' | 'homework' | 'homework-slide'
  /** Opens the steps for a public link. A button offers that unless the server has one. */
  onSetUpLink?: (() => void) | undefined
}

/**
 * Says when links to this server will not work for students, and what to do. Place it beside every link or QR code that
 * is built from `getServerUrl`. Renders nothing if the address suits its use.
 */
export function AddressNotice({ use, onSetUpLink }: AddressNoticeProps) {
  useEffect(startPollingOrigins, [])
  const sentences = warningsFor(use)
  if (sentences.length === 0) return null
  return (
    <p class="address-notice" role="note">
      <Icon name="plug" />
      <span>{sentences.join(' ')}</span>
      {onSetUpLink !== undefined && publicLinkStatus.value?.link === null && (
        <Button opensDialog onClick={onSetUpLink}>
          {texts.setUpLink}
        </Button>
      )}
    </p>
  )
}

function warningsFor(use: AddressNoticeProps['use']): string[] {
  if (use === 'class' && getVerifiedLinkUrl() !== null) return []
  if (use === 'personal' && getPermanentLinkUrl() !== null) return [texts.permanentLink]
  if ((use === 'homework' || use === 'homework-slide') && getHomeworkLinkUrl() !== null) return [texts.homeworkLink]
  // The link's hostname is temporary, and the class does not have it now.
  if (use === 'homework' && publicLinkStatus.value?.link) return [texts.closedLink]
  const { hostname } = new URL(getServerUrl())
  const scope = addressScopeOf(hostname, containerHosts.value)
  if (scope === 'public') return []
  if (use === 'class') return scope === 'private' ? [] : [texts[scope]]
  const when = use === 'homework-slide' ? 'later' : use
  if (scope !== 'private') return [texts[scope], texts.otherwise[when]]
  return [when === 'personal' ? texts.private.personal({ hostname }) : texts.private[when], texts.otherwise[when]]
}
