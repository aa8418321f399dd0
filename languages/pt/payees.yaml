# Portuguese: who receives a sum, and how often. Keys: extractors/languages/word-lists/payee-words.ts.
links:
  - words: [com]
    after: [contrat*, protocolo*, convênio*, convénio*]
  - words: [a, à, ao, aos, às, (a|em) favor (de|do|da)]
    after: [adjudic*, subsídio*, subvenç*, apoio*, atribu*, conced*, pag*, doa*, donativo*, repass*, auxílio*,
      comparticipaç*]
purposeLinks: [para]
organisations: [associação, clube, fundação]
offers: []
agreements: []
notLinks: [(relativo|relativa|referente|junto|submeter|remeter|conhecimento) (a|à|ao), (acordo|conformidade) com]
leads: [empresa, firma, '(adjudicatário|adjudicatária|beneficiário|fornecedor) :',
  (proposta|orçamento|fatura) (de|do|da|apresentada pela|apresentado pela|apresentada por)]
follows: [como adjudicatári*]
payers: [(venda|vender) … (a|à)]
fillers: [a, o, os, as, empresa, firma, entidade, associação]
articles: []
connectors: [de, do, da, dos, das, e]
forms: [eireli, me, epp]
notPayees: [rua, rua *, avenida, avenida *, praça, praça *, projeto, orçamento, rubrica, conta, anexo, lote, lei,
  total, valor, iva, president*, prefeit*, secretári*, tesoureir*, vereador*, vereador* *]
subjects: []
ownNames: [município, câmara, municipal, prefeitura, junta, assembleia, executivo, poder, associação, de]
grants: [subsídio*, apoios, subvenç*, donativo*]
columns: [beneficiári*, fornecedor*, credor, entidade, associação, nome]
purposes: [objeto, descrição, finalidade]
monthly: [(por|ao|/) mês, mensal, mensais, mensalmente]
yearly: [(por|ao|/) ano, anual, anuais, anualmente]
