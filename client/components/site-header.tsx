import type { ComponentChildren } from 'preact'
import { pathTo } from '../navigation/paths.ts'
import { Wordmark } from './stage/brand.tsx'
import { language } from '#language'
import { LANGUAGES } from '#text/languages'
import { chooseLanguage } from '../boot/language.ts'

interface SiteHeaderProps {
  /** The class of the link to the start page. */
  homeClass: string
  left?: ComponentChildren
  right?: ComponentChildren
}

/** Renders the top bar of a page outside a class, whose wordmark leads to the start page. */
export function SiteHeader({ homeClass, left, right }: SiteHeaderProps) {
  return (
    <header class="topbar">
      <a class={homeClass} href={pathTo('/')}>
        <Wordmark sizePx={28} />
      </a>
      {left && <div class="topbar-left">{left}</div>}
      {right && <div class="topbar-right">{right}</div>}
    </header>
  )
}

/** Renders a button for each language other than the page's. */
export function LanguageButtons() {
  const others = Object.entries(LANGUAGES).filter(([tag]) => tag !== language)
  return others.map(([tag, name]) => (
    <button key={tag} type="button" class="link" lang={tag} onClick={() => chooseLanguage(tag)}>
      {name}
    </button>
  ))
}
