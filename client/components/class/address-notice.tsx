import { useEffect } from 'preact/hooks'
import {
  addressScopeOf,
  containerHosts,
  getPermanentLinkUrl,
  getServerUrl,
  getVerifiedLinkUrl,
  startPollingOrigins,
} from '../../api/origins.ts'
import { texts } from '#text/address'
import { Icon } from '../icon.tsx'
import './address-notice.css'

export interface AddressNoticeProps {
  /** What the link is for: joining now, use at any later time, a personal link, or homework until a due date. */
  use: 'class' | 'later' | 'personal' | 'homework'
}

/**
 * Says when links to this server will not work for students, and what to do. Place it beside every link or QR code that
 * is built from `getServerUrl`. Renders nothing if the address suits its use.
 */
export function AddressNotice({ use }: AddressNoticeProps) {
  useEffect(startPollingOrigins, [])
  const sentences = warningsFor(use)
  if (sentences.length === 0) return null
  return (
    <p class="address-notice" role="note">
      <Icon name="plug" />
      <span>{sentences.join(' ')}</span>
    </p>
  )
}

function warningsFor(use: AddressNoticeProps['use']): string[] {
  if (use === 'class' && getVerifiedLinkUrl() !== null) return []
  if (use === 'personal' && getPermanentLinkUrl() !== null) return [texts.permanentLink]
  const { hostname } = new URL(getServerUrl())
  const scope = addressScopeOf(hostname, containerHosts.value)
  if (use === 'personal' && scope === 'private') return [texts.private.personal({ hostname })]
  const when = use === 'personal' ? 'later' : use
  return [
    (scope === 'loopback' || scope === 'container') && texts[scope],
    scope === 'private' && when !== 'class' && texts.private[when],
    scope !== 'public' && when !== 'class' && texts.otherwise[when],
  ].filter(sentence => sentence !== false)
}
