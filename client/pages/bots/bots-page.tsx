// `/bots` runs the cluster of bots whose set-up is in its address. Each choice is an entry of the history.

import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { DEFAULT_BOT_SETUP } from '#shared/classroom/bot-setup.ts'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import { formatText } from '#shared/i18n/message.ts'
import { texts } from '#text/bots'
import { currentFragment, withQueryCopy } from '../../boot/query-copy.ts'
import { useWindowEvent } from '../../components/hooks/use-window-event.ts'
import { Wordmark } from '../../components/stage/brand.tsx'
import { releaseFocus } from '../../keys/bindings.ts'
import { pathTo } from '../../navigation/paths.ts'
import { formatAddress, parseAddress } from './address.ts'
import type { ParsedAddress } from './address.ts'
import { BotCluster, InvalidSetup } from './bot-cluster.tsx'

const renderTopBar = (controls: ComponentChildren) => (
  <div class="topbar topbar-tall">
    <a class="bots-home" href={pathTo('/')}>
      <Wordmark />
    </a>
    <h1 class="topbar-left">{texts.title}</h1>
    <div class="topbar-right">{controls}</div>
  </div>
)

export function BotsPage() {
  const [address, setAddress] = useState<ParsedAddress | null>(null)
  async function readAddress(): Promise<void> {
    const fragment = currentFragment()
    const parsed = await parseAddress(fragment)
    // The address may have changed while its plan was read.
    if (fragment === currentFragment()) setAddress(parsed)
  }
  useLayoutEffect(() => void readAddress(), [])
  useWindowEvent('hashchange', () => void readAddress())
  const choose = (setup: BotSetup): void => {
    history.pushState(null, '', withQueryCopy(new URL(formatAddress(setup), location.href).href))
    setAddress({ setup })
  }
  if (address === null) return null
  return (
    <main class="instructor" onClick={releaseFocus}>
      {'setup' in address ? (
        <BotCluster setup={address.setup} onChange={choose} renderTopBar={renderTopBar} />
      ) : (
        <div class="frame bots">
          {renderTopBar(null)}
          <InvalidSetup
            error={formatText(texts.invalid[address.field], address)}
            onReset={() => choose(DEFAULT_BOT_SETUP)}
          />
        </div>
      )}
    </main>
  )
}
