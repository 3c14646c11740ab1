import { useEffect } from 'preact/hooks'
import { addressScopeOf, containerHosts, getPublicUrl, startPollingOrigins } from '../../link/api/origins.ts'
import { texts } from '#text/address'
import { Icon } from '../icon.tsx'
import './address-notice.css'

export interface AddressNoticeProps {
  /** When the link is opened: during the class, at any later time, or as homework until a due date. */
  use: 'class' | 'later' | 'homework'
}

/**
 * Says when links to this server will not work for students, and what to do. Place it beside every link or QR code that
 * is built from `getPublicUrl`. Renders nothing if the address suits its use.
 */
export function AddressNotice({ use }: AddressNoticeProps) {
  useEffect(startPollingOrigins, [])
  const scope = addressScopeOf(new URL(getPublicUrl()).hostname, containerHosts.value)
  const sentences = [
    (scope === 'loopback' || scope === 'container') && texts[scope],
    scope === 'private' && use !== 'class' && texts.private[use],
    scope !== 'public' && use !== 'class' && texts.otherwise[use],
  ].filter(sentence => sentence !== false)
  if (sentences.length === 0) return null
  return (
    <p class="address-notice" role="note">
      <Icon name="plug" />
      <span>{sentences.join(' ')}</span>
    </p>
  )
}
