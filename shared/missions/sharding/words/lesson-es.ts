import type { Lesson } from '../../../sim/model/view/screen.ts'

export const lesson: Lesson = {
  brief:
    'Las claves 00 a 99 se reparten en diez rangos. Cada rango tiene un dueño, cuya ventanilla atiende a un cliente cada vez. Algunos nodos tienen demasiado, y un rango se calienta. ¿Tu cola es larga? Da un rango. ¿Tu ventanilla está libre? Ofrece ayuda. Pero nadie atiende un rango mientras viaja.',
  ruleCard: {
    title: 'Reglas de los rangos',
    rules: [
      { strong: '¿Cola larga? Da un rango frío', rest: 'a quien tenga sitio. Uno caliente solo mueve la cola.' },
      { strong: '¿Sin cola? Ofrece ayuda', rest: 'a quien parezca más ocupado.' },
      { strong: 'Asume solo una época nueva.', rest: 'A una copia vieja, di solo «lo tengo».' },
      { strong: 'Un dueño por rango.', rest: 'No atiendas un rango que ya diste.' },
      { strong: 'Una ventanilla atiende', rest: time => `a un cliente en ${time('deskMs')}.` },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Copiar repite las mismas claves; partir las divide. Aquí están partidas, y mal: B es quien más tiene, y el último nodo no tiene nada.',
      question: 'Un rango está caliente, y su dueño tiene otros. ¿Cuál debería dar?',
      answers: ['El caliente', 'Uno frío', 'Ninguno: mover cuesta demasiado'],
    },
    {
      atMs: 10_000,
      cue: 'Pierde una carta de cada cinco. Un rango que se reenvía llega dos veces, y nadie lo atiende mientras viaja.',
      faultType: 'loss',
      question: 'Un rango que ya asumiste llega por segunda vez. ¿Qué haces?',
      answers: ['Asumirlo otra vez', 'Decir solo «lo tengo»', 'Nada'],
    },
    {
      atMs: 140_000,
      cue: 'Haz caer un nodo. Partir da sitio, no seguridad: no hay copia a la que preguntar.',
      faultType: 'crash',
      question: '¿Qué pasa con los rangos de un nodo caído?',
      answers: ['Se pierden', 'Faltan hasta que vuelve', 'Los atienden los demás'],
    },
    {
      atMs: 200_000,
      cue: 'Pierde cartas otra vez. El calor ha cambiado de sitio: el reparto que era bueno hace un minuto ya no lo es.',
      faultType: 'loss',
    },
  ],
  questions: [
    {
      question:
        'Copiar repite las mismas claves; partir las divide. ¿Qué le habría ahorrado a su dueño una copia del rango caliente?',
      facts: 'busiest',
      answers: ['Lecturas', 'Escrituras', 'Ambas', 'Nada'],
    },
    {
      question: '¿Quién pagó cada traslado, y con qué?',
      facts: 'p95',
      answers: ['Sus clientes, que esperaron', 'Todos los clientes por igual', 'Nadie: el dueño anterior sigue'],
    },
    {
      question:
        'Kafka divide un tema en particiones, cada una con un líder cuya época crece con cada cambio. ¿Para qué sirve la época?',
      facts: 'no-old-owner',
      answers: ['Para distinguir al dueño viejo del nuevo', 'Para contar peticiones', 'Para hallar el rango caliente'],
    },
    {
      question:
        'Dynamo reparte las claves por un anillo según su hash, y copia cada una en los nodos siguientes. ¿Contra qué no ayuda el hash?',
      facts: 'hops',
      answers: ['Muchas claves populares seguidas', 'Una sola clave muy popular', 'Un primer reparto desigual'],
    },
  ],
  glossary: {
    rango: 'Claves seguidas que tienen un solo dueño. También se llama fragmento o partición.',
    fragmentación: 'Partir: cada nodo tiene otras claves. Da sitio, no seguridad.',
    replicación:
      'Copiar: varios nodos tienen las mismas claves. Sobrevive a una caída, pero cada escritura se hace varias veces.',
    época: 'Un número que crece cada vez que un rango se traslada. La más alta tiene razón.',
    caliente: 'Mucho más pedido que el resto. Un solo rango caliente puede llenar un nodo.',
    mapa: 'De quién es cada rango, según lo que ha oído un nodo.',
    reequilibrio: 'Trasladar rangos para que todos los nodos tengan un trabajo parecido.',
  },
}
