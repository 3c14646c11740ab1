import type { Translation } from '../language.ts'
import type { english } from '../site.ts'

export const texts: Translation<typeof english> = {
  lead: 'Llevas un nodo de un clúster, mientras se pierden mensajes, caen nodos y la red se divide. Los otros nodos son bots.',
  solo: 'Jugar una misión',
  demo: 'Ver una clase de ejemplo',
  tools: {
    lab: 'Laboratorio',
    cards: 'Tarjetas de conceptos',
    sheet: 'Hojas de trabajo',
    replay: 'Abrir una grabación',
  },
  noAccount: 'Sin cuenta',
  privacy: 'Tus estrellas y respuestas se quedan en este navegador.',
  offline: {
    ready: 'Este sitio ya funciona sin red.',
    abandoned: 'No se pudo actualizar la copia sin red. Recarga para ver la última versión.',
  },
  live: {
    heading: '¿Das clase?',
    summary: 'En una clase en directo, el grupo juega a la vez y tú provocas los fallos. Hace falta un servidor.',
    how: 'Cómo dar una clase en directo',
    title: 'Una clase en directo necesita un servidor.',
    offers:
      'Solo ahí tus estudiantes juegan en un mismo clúster, mientras provocas fallos, diriges el análisis y recoges las notas. Tu portátil puede ser el servidor.',
    get: 'Consigue el código fuente de Netsplit.',
    start: 'Con Node.js 20.19 o posterior, ejecuta «npm start» en su carpeta.',
    open: 'Abre la dirección que muestra y pulsa «Abrir una clase».',
    student: '¿Entras en una clase? Abre la dirección del proyector.',
    back: 'Volver al inicio',
  },
}
