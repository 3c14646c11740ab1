// `/bots` runs the cluster of bots whose set-up is in its address. Each choice is an entry of the history.

import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import { texts } from '#text/bots'
import { currentFragment, withQueryCopy } from '../../boot/query-copy.ts'
import { useWindowEvent } from '../../components/hooks/use-window-event.ts'
import { Wordmark } from '../../components/stage/brand.tsx'
import { releaseFocus } from '../../keys/bindings.ts'
import { pathTo } from '../../navigation/paths.ts'
import { DEFAULT_SETUP, formatAddress, parseAddress } from './address.ts'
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
  const [fragment, setFragment] = useState(currentFragment)
  useWindowEvent('hashchange', () => setFragment(currentFragment()))
  const choose = (setup: BotSetup): void => {
    history.pushState(null, '', withQueryCopy(new URL(formatAddress(setup), location.href).href))
    setFragment(currentFragment())
  }
  const address = parseAddress(fragment)
  return (
    <main class="instructor" onClick={releaseFocus}>
      {'setup' in address ? (
        <BotCluster setup={address.setup} onChange={choose} renderTopBar={renderTopBar} />
      ) : (
        <div class="frame bots">
          {renderTopBar(null)}
          <InvalidSetup error={texts.invalid[address.field](address)} onReset={() => choose(DEFAULT_SETUP)} />
        </div>
      )}
    </main>
  )
}
