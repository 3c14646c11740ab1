import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Warnings about the address in links for students. */
export const english = {
  loopback:
    'Students cannot open this address: it means their own machine. Open this page at the network address of the server.',
  container:
    'Students cannot open this address: it belongs to a container. Publish its port, and open this page at the network address of the host machine.',
  private: {
    later: 'This address works only on this network, while the server runs and keeps the address.',
    homework:
      'This address works only on this network. The server must stay running and reachable at it until the due date.',
  },
  otherwise: {
    later: 'For use from home, run Netsplit at a public address.',
    homework: 'Otherwise students open it in class, keep the page open, and hand in a code or file.',
  },
}

export const texts: Translation<typeof english> = language === 'en' ? english : (await import('./es/address.ts')).texts
