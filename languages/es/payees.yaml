# Spanish: who receives a sum, and how often. Keys: extractors/languages/word-lists/payee-words.ts.
links:
  - words: [con]
    after: [contrat*, convenio*]
  - words: [a, al, (a|en) favor (de|del)]
    after: [adjudic*, subvenci*, conced*, otorg*, pag*, abon*, don*, ayuda*, aportaci*, encarg*, contratar, compra*]
purposeLinks: [para]
organisations: [asociación, club, fundación]
offers: []
agreements: []
notLinks: [(conforme|relativo|relativa|cargo|respecto|traslado|notificar|facultar|autorizar|junto) (a|al),
  (acuerdo|conformidad|relación) con]
leads: [empresa, mercantil, '(adjudicatario|adjudicataria|beneficiario|proveedor) :',
  (oferta|presupuesto|factura|propuesta) (de|del|presentada por|presentado por)]
follows: [como adjudicatari*]
payers: [(venta|vender) … a]
fillers: [la, el, los, las, empresa, mercantil, entidad, asociación]
articles: [el, la, los, las]
connectors: [de, del, la, las, los, el, 'y']
forms: [slu, sau, cb, sll]
notPayees: [calle, calle *, avenida, avenida *, plaza, plaza *, proyecto, presupuesto, partida, cuenta, anexo, lote,
  total, importe, iva, alcalde*, alcaldía, president*, secretari*, tesorer*, intervención]
subjects: []
ownNames: [ayuntamiento, municipio, pleno, junta, gobierno, local, corporación, asociación, de, la, el]
grants: [subvenci*, ayudas, donaci*]
columns: [beneficiari*, proveedor*, tercero, acreedor, entidad, asociación, nombre]
purposes: [concepto, objeto, descripción]
monthly: [(al|por|/) mes, mensual*]
yearly: [(al|por|/) año, anual*]
